package dev.postage.agent.boot;

/** A delivery point that a thread is inside of. */
public final class PostageExecution {
    /** Which one; what stands for it is up to the agent. */
    public final Object point;

    /** The one around it, or null. */
    public final PostageExecution around;

    /** The thread's counters from before, by class and slot; null where they were not set aside. */
    public long[][] before;

    /** What had been counted before, where that is not told apart by setting counters aside; else null. */
    public long[] counted;

    /** The call of a suspend function that this is one slice of; null for an ordinary method. */
    public PostageSuspendCall call;

    /** The path that the thread was on, and how many methods beyond paths it was inside of. */
    PostageTreeNode path;

    int overflowDepth;

    public PostageExecution(Object point, PostageExecution around) {
        this.point = point;
        this.around = around;
    }
}
