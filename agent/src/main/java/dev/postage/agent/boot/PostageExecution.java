package dev.postage.agent.boot;

/** A running invocation of a test or listener, with the state that its thread has to restore afterwards. */
public class PostageExecution {
    /** Identifies the test or listener; opaque to this package. Null for a call that turned out not to be a test. */
    public final Object statistics;

    /** The enclosing invocation, or null. */
    public final PostageExecution around;

    /** The run of a test that this is, or that has handed this work over; otherwise null. */
    public PostageTest test;

    /**
     * The sheet in which this execution is counted; null if it is counted by call path, or as part of an enclosing
     * invocation.
     */
    public PostageSheet sheet;

    /** The sheet on which the thread counted before; null for the thread's own pages. */
    public PostageSheet outerSheet;

    /** How many methods that do one-time work are on the stack. */
    public int oneTimeDepth;

    /** The sheet on which the thread counted before the outermost of them. */
    PostageSheet beforeOneTime;

    /** Whether it is a set-up method that has started something for all tests. */
    public boolean startsOnce;

    /** Whether it is a set-up inside which the framework runs tests. */
    public boolean container;

    /**
     * Whether this execution is separate from what its thread was counting before, as a test is separate from its
     * container.
     */
    public boolean separate;

    /** The set-up that a {@link #separate} invocation interrupts, or null. */
    public PostageExecution interruptedSetUp;

    /** The last {@code StackOverflowError} that was thrown; null if none was. */
    public Throwable overflow;

    /** The name of code that ran uncounted, other than as one-time work; null if none has. */
    public String uncounted;

    /** The class of the last exception that left a method during this invocation; null if none has. */
    public Class<?> lastThrown;

    /** A digest of the arguments of a test that the user has named; 0 if it has none. */
    public int arguments;

    /** The thread's totals on entry, when counting by call path; otherwise null. Opaque to this package. */
    public Object counted;

    /** The class whose paths {@link #counted} covers. */
    public int firstClass;

    /** The call of a suspend function that this is one slice of; null for an ordinary method. */
    public PostageSuspendCall call;

    /** The thread's position in its call tree on entry. */
    PostageTreeNode path;

    int overflowDepth;

    public PostageExecution(Object statistics, PostageExecution around) {
        this.statistics = statistics;
        this.around = around;
    }
}
