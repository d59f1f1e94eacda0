package dev.postage.agent.boot;

/**
 * The counters of one thread. Only that thread writes them; marks read them from outside without locks, which is exact
 * for threads that are at rest.
 */
public final class PostageThread {
    /** The thread that counts here; null only for the sentinel no thread owns. */
    public final Thread thread;

    /** The thread's proper counters, when this is the place for the agent's work; else null. */
    public final PostageThread owner;

    /** Counters by class number, then by slot within the class; a null page is all zeros. There is room for every class. */
    public long[][] counts;

    /** Counters by call path, where they are kept so; else null, as it is where the agent works. */
    public PostageTree tree;

    /** The thread's position in that tree; null if there is no tree. */
    public PostagePathTracker paths;

    /** Bytes that {@code ThreadMXBean} had attributed to the thread before counting began. */
    public long allocatedBefore;

    /** Bytes the agent itself allocated on this thread: pages of counters, weaving, marks. */
    public long agentBytes;

    /** Whether the thread has ended; its counters are final and wait for being added to the sum of its name. */
    public boolean ended;

    /** What the VM says an ended thread has allocated, less the agent's own, as a counts file has it. */
    public long endedBytes;

    /** The name under which the thread is written, which it keeps when it renames itself; null before the first mark. */
    public String name;

    /** Whether the thread has ever entered a delivery point. */
    public boolean delivers;

    /** The innermost delivery point that the thread is inside of, where their costs are told apart; else null. */
    public PostageExecution execution;

    /** How many delivery points the thread is inside of. */
    int deliveryDepth;

    /** Nanoseconds of real time at which the thread last looked at the clock before its first delivery. */
    long seen;

    /** Nanoseconds from the start to its date, where it starts the program and nothing has been delivered. */
    long started;

    /** Whether it is about to read the date for a timer, which needs time that really passes. */
    boolean asksPassing;

    /** The longest its present wait may take, in nanoseconds; when it began by the clock, and when in real time. */
    long waitLimit;

    long waitFrom;
    long waitSince;

    /** Nanoseconds of waits that the clock has not seen, those of earlier deliveries counting less and less. */
    long waited;

    /** Nanoseconds of waits in the present delivery and after it that have reached their limit. */
    long idled;

    /** How often it has looked at the clock in the present delivery. */
    int looks;

    /** Nanoseconds by which the clock was behind real time when that began. */
    long behind;

    /** What stands for its name, and for its place among others of that name; 0 when nobody has asked. */
    int nameNumber;

    /** How many thread-local variables it has made. */
    int locals;

    /** How many of the methods below which alone is counted the thread is inside of. */
    int insideDepth;

    /** How many methods that tasks consist of it is inside of, from the first on that another thread had handed over. */
    int taskDepth;

    /** How many calls it is inside of that hand over a task. */
    int handing;

    /** The task that those calls are passing to another thread, or null. */
    Object handedTask;

    /** Whether the outermost of those calls dispatches a coroutine. */
    boolean dispatching;

    /** That coroutine, until it turns out to leave this thread; otherwise null. */
    Object dispatched;

    /** Whether the thread has run a method that may be the body of a task. */
    boolean ranTask;

    /** The innermost slice of a coroutine that the thread is running, or null. */
    PostageCoroutineSlice slice;

    /** The test case whose body the thread is about to call, or null. */
    Object lambdaTestCase;

    /** The state of the {@code calls} metrics, as a linked list; null until one of them needs it. */
    PostageMethodCalls methodCalls;

    /** How many bodies that are not counted the thread is inside of; kept where it counts meanwhile. */
    int silences;

    /** Whether the outermost of them has led here, and not the agent's work. */
    boolean silenced;

    /** Where this thread counts while the agent works on it; itself when this is such a place. */
    PostageThread scratch;

    /** The thread that has ended after this one. */
    PostageThread next;

    /** Counters of a thread. */
    PostageThread(Thread thread, long[][] counts) {
        this.thread = thread;
        this.owner = null;
        this.counts = counts;
    }

    /** The place for the agent's work on a thread; nobody reads what is counted there. */
    PostageThread(PostageThread owner, long[][] counts) {
        this.thread = owner.thread;
        this.owner = owner;
        this.counts = counts;
        this.scratch = this;
    }

    /** The thread's proper counters, be this the place for the agent's work or not. */
    PostageThread primary() {
        return owner == null ? this : owner;
    }

    /** The thread's number. The VM's would be one of those that the program's objects get, in the order they ask. */
    @Override
    public int hashCode() {
        return thread == null ? 0 : (int) PostageThreadTable.idOf(thread);
    }
}
