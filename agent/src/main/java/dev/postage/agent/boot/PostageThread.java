package dev.postage.agent.boot;

/**
 * The counters and tracking state of one thread. Only that thread writes them. Snapshots read them without locking,
 * which is exact as long as the thread is idle.
 *
 * <p>A thread has up to two instances: its primary counters, and scratch counters that absorb what it executes while it
 * is muted.
 *
 * <p>The lock guards the choice of {@link #counterPages}, because any thread that loads a class may have to enlarge that array.
 */
public final class PostageThread extends PostageLock {
    /** The thread that counts here; null only for the sentinel no thread owns. */
    public final Thread thread;

    /** The primary counters if these are scratch counters; otherwise null. */
    public final PostageThread primaryCounters;

    /** Counters by class number, then by slot within the class; a null page is all zeros. There is room for every class. */
    public long[][] counterPages;

    /** The {@linkplain PostageBuffers buffer} that goes with those pages, or null. */
    long[] buffer;

    /** The thread if it has a buffer, otherwise null; so one comparison checks both. */
    Thread bufferedThread;

    /** The sheet whose pages those are; null if they are the thread's own. */
    public PostageSheet sheet;

    /** The meter of that sheet, or else its own; null if it uses none. */
    public PostageMethodMeter methodMeter;

    /** Totals the main code that it runs for no test or request; null if there has been none. */
    public PostageMethodMeter ownMeter;

    /** Whether it is a test runner's, on which set-up may begin inside other code, such as a rule. */
    public boolean runsTests;

    /** How many methods that do one-time work are on the stack, outside tests and requests. */
    int oneTimeDepth;

    /** The outermost set-up method that it is in, or null. Requests and tasks do not see it as their owner. */
    public PostageExecution setUp;

    int setUpDepth;

    /** Looks for repeated work; null until it is needed. */
    PostageRepeats repeats;

    /** The thread's own pages while it counts on a sheet. */
    long[][] ownCounterPages;

    /** The buffer of its own pages, or null. */
    long[] ownBuffer;

    /** What it has counted in tests and listeners that have ended; null if there was none. */
    public PostageSheet endedInvocations;

    /** The innermost slice of a request that it is running, or null. */
    public PostageSlice requestSlice;

    /** Grows by one for each task, callback and hooked method on the stack. */
    public int trackedCallDepth;

    /** The innermost hooked method that it is in, or null. Opaque to this package. */
    public Object hookedCall;

    /** Whether it has worked for a request, after which its counters no longer match the JVM's figure for its allocations. */
    public boolean allocatedBytesUnknown;

    /** The call tree; null if the agent does not count by path, and in scratch counters. */
    public PostageTree callTree;

    /** The thread's position in that tree; null if there is no tree. */
    public PostagePathTracker pathTracker;

    /** Bytes that {@code ThreadMXBean} had attributed to the thread before counting began. */
    public long bytesBeforeCounting;

    /** Bytes that the agent itself allocated on this thread, for pages, instrumentation and snapshots. */
    public long agentBytes;

    /** Whether the thread has ended. Its counters are then final and wait in {@link PostageEndedThreads}. */
    public boolean ended;

    /** The bytes that the JVM says an ended thread allocated, less the agent's own, as the counts file stores them. */
    public long bytesAtEnd;

    /** The thread's name in the counts file, which stays if it renames itself; null before the first snapshot. */
    public String reportedName;

    /** Whether the thread has ever entered a delivery point. */
    public boolean hasDelivered;

    /** The innermost running test or listener, if they are counted separately; otherwise null. */
    public PostageExecution currentInvocation;

    /** How many delivery points the thread is inside of. */
    int deliveryDepth;

    /**
     * The last clock value that the thread read before its first delivery, in nanoseconds. Its time never goes back
     * from there.
     */
    long lastStartupClockNs;

    /** How far the thread's fixed date has advanced during startup, in nanoseconds. */
    long startupDateAdvanceNs;

    /** Whether it is about to read the date for a timer, which needs time that really passes. */
    boolean readsDateForTimer;

    /** Whether it is about to read the date for a deadline that another thread will wait for. */
    boolean readsDateForDeadline;

    /** The timeout of the current wait, and its start in virtual and in real time; all in nanoseconds. */
    long waitTimeoutNs;

    long waitStartVirtualNs;
    long waitStartRealNs;

    /** The timeout last passed to {@code java.util.concurrent}, and the real time of that call; both in nanoseconds. */
    long requestedTimeoutNs;

    long timeoutRequestedAtNs;

    /** Nanoseconds of waiting not yet added to the clock. The amount is halved at each delivery. */
    long pendingWaitNs;

    /** Nanoseconds spent in waits that timed out, since the current delivery began. */
    long timedOutWaitNs;

    /** How often the thread has read the clock in the current delivery. */
    int clockReadsInDelivery;

    /** The clock's lag behind real time when the current delivery began, in nanoseconds. */
    long clockLagNs;

    /** A number derived from the thread's name and its order among threads of that name; 0 until it is needed. */
    int nameSeed;

    /** Its position in each sequence of {@link PostageSeeds}; null until it runs a test. */
    long[] seeds;

    /** How many thread-local variables it has made. */
    int threadLocalsCreated;

    /** How many methods named by {@code inside} are on the stack. */
    int insideDepth;

    /** Whether the thread has called one of those methods, other than from a task that one of them handed over. */
    boolean callsInside;

    /** Keeps what the thread runs outside those methods and their tasks; null if that is discarded. */
    public PostageThread outsideCounters;

    /** How many task bodies are on the stack, counted from the outermost that another thread handed over. */
    public int taskDepth;

    /** How many calls that hand over a task are on the stack. */
    int handoverDepth;

    /** The task that those calls are passing to another thread, or null. */
    Object taskInHandover;

    /** The coroutine that the outermost of those calls dispatches, until it leaves this thread; otherwise null. */
    Object dispatchedCoroutine;

    /** Whether the thread has run a method that may be the body of a task. */
    boolean hasRunTask;

    /** The task that the thread is submitting, for the metric {@code handoffs}; null until it is needed. */
    PostageHandoffs handoffTracker;

    /** The timed waits that the thread is in, for the metric {@code waits}; null until it is needed. */
    PostageTimeouts timedWaits;

    /** The state of the metrics on shared locks; null until a message takes a lock. */
    PostageSharedLocks sharedLocks;

    /** The outermost shared lock that the thread holds, or null. */
    PostageCriticalSection criticalSection;

    /** The {@link PostageMessage#STEP} of its latest delivery, test or task; 0 before the first. */
    int lastMessageStep;

    /** The innermost slice of a coroutine that the thread is running, or null. */
    PostageCoroutineSlice coroutineSlice;

    /** Whether the thread is reading, writing or closing a {@code java.nio.channels.Pipe}. */
    boolean inPipe;

    /** The requests whose commands the thread has taken from a queue, and is about to write; null if there are none. */
    PostageWaiter waitingSenders;

    /** What the thread's latest {@code FileChannel.transferTo} writes to: one of the kinds of {@link PostageIo}. */
    int transferTargetKind;

    /** The test case whose body the thread is about to call, or null. */
    Object lambdaTestCase;

    /** The state of the {@code calls} metrics, as a linked list; null until one of them needs it. */
    PostageMethodCalls methodCalls;

    /** The JDBC calls that the thread is in; null until it makes one. */
    PostageSqlCalls sqlCalls;

    /** Whether no override has returned since the thread last called {@code hashCode} or {@code clone}. */
    boolean reachedNativeMethod;

    /** How many uncounted methods are on the stack; kept in the scratch counters. */
    int uncountedMethodDepth;

    /** Whether the thread is muted because of such a method, rather than because the agent is at work. */
    boolean inUncountedMethod;

    /** The thread's scratch counters, or null until they are needed. In scratch counters, this instance itself. */
    PostageThread scratchCounters;

    /** The next entry in the queue of ended threads. */
    PostageThread nextEnded;

    /** Whether {@link PostageMessages} knows that the thread has ended. */
    public volatile boolean leftMessages;

    /** The next entry in its list of such threads. */
    PostageThread nextLeft;

    /** Copies of its pages from when the meter of messages last read them; null before that. */
    public long[][] pagesAsRead;

    /** Creates primary counters. */
    PostageThread(Thread thread, long[][] counts) {
        this.thread = thread;
        this.primaryCounters = null;
        this.counterPages = counts;
    }

    /** Creates scratch counters. */
    PostageThread(PostageThread owner, long[][] counts) {
        this.thread = owner.thread;
        this.primaryCounters = owner;
        this.counterPages = counts;
        this.scratchCounters = this;
        this.buffer = PostageBuffers.scratch;
        this.bufferedThread = buffer == null ? null : thread;
    }

    /** The request that the thread is working for, or null. */
    public PostageRequest request() {
        return requestSlice == null || requestSlice.disowned || requestSlice.test != null ? null : requestSlice.request;
    }

    /** Returns the thread's primary counters. */
    PostageThread primary() {
        return primaryCounters == null ? this : primaryCounters;
    }

    /** Uses the thread's ID, because an identity hash code would shift those of the program's objects. */
    @Override
    @SuppressWarnings("EqualsHashCode") // counters are equal only to themselves
    public int hashCode() {
        return thread == null ? 0 : (int) PostageThreadTable.idOf(thread);
    }
}
