package dev.postage.agent.boot;

/** A running invocation of a test or listener, with the state that its thread has to restore afterwards. */
public final class PostageExecution {
    /** Identifies the test or listener; opaque to this package. */
    public final Object point;

    /** The enclosing invocation, or null. */
    public final PostageExecution around;

    /** The thread's counters from before, by class and slot; null where they were not set aside. */
    public long[][] before;

    /** The thread's totals on entry, when counting by call path; otherwise null. Opaque to this package. */
    public Object counted;

    /** The call of a suspend function that this is one slice of; null for an ordinary method. */
    public PostageSuspendCall call;

    /** The thread's position in its call tree on entry. */
    PostageTreeNode path;

    int overflowDepth;

    public PostageExecution(Object point, PostageExecution around) {
        this.point = point;
        this.around = around;
    }
}
