package dev.postage.agent.boot;

/**
 * The counters and tracking state of one thread. Only that thread writes them. Snapshots read them without locking,
 * which is exact as long as the thread is idle.
 *
 * <p>A thread has up to two instances: its primary counters, and scratch counters that absorb what it executes while it
 * is muted.
 *
 * <p>The lock guards the choice of {@link #counts}, because any thread that loads a class may have to enlarge that array.
 */
public final class PostageThread extends PostageLock {
    /** The thread that counts here; null only for the sentinel no thread owns. */
    public final Thread thread;

    /** The primary counters if these are scratch counters; otherwise null. */
    public final PostageThread owner;

    /** Counters by class number, then by slot within the class; a null page is all zeros. There is room for every class. */
    public long[][] counts;

    /** The {@linkplain PostageBuffers buffer} that goes with those pages, or null. */
    long[] buffer;

    /** The thread if it has a buffer, otherwise null; so one comparison checks both. */
    Thread buffering;

    /** The sheet whose pages those are; null if they are the thread's own. */
    public PostageSheet sheet;

    /** The thread's own pages while it counts on a sheet. */
    long[][] ownCounts;

    /** The buffer of its own pages, or null. */
    long[] ownBuffer;

    /** What it has counted in tests and listeners that have ended; null if there was none. */
    public PostageSheet inPoints;

    /** The innermost slice of a request that it is running, or null. */
    public PostageSlice requestSlice;

    /** Grows by one for each task, callback and hooked method on the stack. */
    public int callDepth;

    /** The innermost hooked method that it is in, or null. Opaque to this package. */
    public Object hookedCall;

    /** Whether it has worked for a request, after which its counters no longer match the JVM's figure for its allocations. */
    public boolean bytesUnknown;

    /** The call tree; null if the agent does not count by path, and in scratch counters. */
    public PostageTree tree;

    /** The thread's position in that tree; null if there is no tree. */
    public PostagePathTracker paths;

    /** Bytes that {@code ThreadMXBean} had attributed to the thread before counting began. */
    public long allocatedBefore;

    /** Bytes that the agent itself allocated on this thread, for pages, instrumentation and snapshots. */
    public long agentBytes;

    /** Whether the thread has ended. Its counters are then final and wait in {@link PostageEndedThreads}. */
    public boolean ended;

    /** The bytes that the JVM says an ended thread allocated, less the agent's own, as the counts file stores them. */
    public long endedBytes;

    /** The thread's name in the counts file, which stays if it renames itself; null before the first snapshot. */
    public String name;

    /** Whether the thread has ever entered a delivery point. */
    public boolean delivers;

    /** The innermost running test or listener, if they are counted separately; otherwise null. */
    public PostageExecution execution;

    /** How many delivery points the thread is inside of. */
    int deliveryDepth;

    /**
     * The last clock value that the thread read before its first delivery, in nanoseconds. Its time never goes back
     * from there.
     */
    long seen;

    /** How far the thread's fixed date has advanced during startup, in nanoseconds. */
    long started;

    /** Whether it is about to read the date for a timer, which needs time that really passes. */
    boolean asksPassing;

    /** Whether it is about to read the date for a deadline that another thread will wait for. */
    boolean asksForDeadline;

    /** The timeout of the current wait, and its start in virtual and in real time; all in nanoseconds. */
    long waitLimit;

    long waitFrom;
    long waitSince;

    /** The timeout last passed to {@code java.util.concurrent}, and the real time of that call; both in nanoseconds. */
    long requestedWait;

    long requestedAt;

    /** Nanoseconds of waiting not yet added to the clock. The amount is halved at each delivery. */
    long waited;

    /** Nanoseconds spent in waits that timed out, since the current delivery began. */
    long idled;

    /** How often the thread has read the clock in the current delivery. */
    int looks;

    /** The clock's lag behind real time when the current delivery began, in nanoseconds. */
    long behind;

    /** A number derived from the thread's name and its order among threads of that name; 0 until it is needed. */
    int nameNumber;

    /** How many thread-local variables it has made. */
    int locals;

    /** How many methods named by {@code inside} are on the stack. */
    int insideDepth;

    /** How many task bodies are on the stack, counted from the outermost that another thread handed over. */
    int taskDepth;

    /** How many calls that hand over a task are on the stack. */
    int handing;

    /** The task that those calls are passing to another thread, or null. */
    Object handedTask;

    /** Whether the outermost of those calls dispatches a coroutine. */
    boolean dispatching;

    /** That coroutine, until it turns out to leave this thread; otherwise null. */
    Object dispatched;

    /** Whether the thread has run a method that may be the body of a task. */
    boolean ranTask;

    /** The task that the thread is submitting, for the metric {@code handoffs}; null until it is needed. */
    PostageHandoffs handoffs;

    /** The timed waits that the thread is in, for the metric {@code waits}; null until it is needed. */
    PostageTimeouts timeouts;

    /** The state of the metrics on shared locks; null until a message takes a lock. */
    PostageSharedLocks locks;

    /** The outermost shared lock that the thread holds, or null. */
    PostageCriticalSection section;

    /** The {@link PostageMessage#STEP} of its latest delivery, test or task; 0 before the first. */
    int messageStep;

    /** The innermost slice of a coroutine that the thread is running, or null. */
    PostageCoroutineSlice slice;

    /** Whether the thread is reading, writing or closing a {@code java.nio.channels.Pipe}. */
    boolean inPipe;

    /** The requests whose commands the thread has taken from a queue, and is about to write; null if there are none. */
    PostageWaiter senders;

    /** What the thread's latest {@code FileChannel.transferTo} writes to: one of the kinds of {@link PostageIo}. */
    int transferTarget;

    /** The test case whose body the thread is about to call, or null. */
    Object lambdaTestCase;

    /** The state of the {@code calls} metrics, as a linked list; null until one of them needs it. */
    PostageMethodCalls methodCalls;

    /** The JDBC calls that the thread is in; null until it makes one. */
    PostageSqlCalls sqlCalls;

    /** Whether no override has returned since the thread last called {@code hashCode} or {@code clone}. */
    boolean reachedNative;

    /** How many uncounted methods are on the stack; kept in the scratch counters. */
    int silences;

    /** Whether the thread is muted because of such a method, rather than because the agent is at work. */
    boolean silenced;

    /** The thread's scratch counters, or null until they are needed. In scratch counters, this instance itself. */
    PostageThread scratch;

    /** The next entry in the queue of ended threads. */
    PostageThread next;

    /** Creates primary counters. */
    PostageThread(Thread thread, long[][] counts) {
        this.thread = thread;
        this.owner = null;
        this.counts = counts;
    }

    /** Creates scratch counters, which are never read. */
    PostageThread(PostageThread owner, long[][] counts) {
        this.thread = owner.thread;
        this.owner = owner;
        this.counts = counts;
        this.scratch = this;
        this.buffer = PostageBuffers.scratch;
        this.buffering = buffer == null ? null : thread;
    }

    /** The request that the thread is working for, or null. */
    public PostageRequest request() {
        return requestSlice == null || requestSlice.disowned || requestSlice.test != null ? null : requestSlice.request;
    }

    /** Returns the thread's primary counters. */
    PostageThread primary() {
        return owner == null ? this : owner;
    }

    /** Uses the thread's ID, because an identity hash code would shift those of the program's objects. */
    @Override
    public int hashCode() {
        return thread == null ? 0 : (int) PostageThreadTable.idOf(thread);
    }
}
