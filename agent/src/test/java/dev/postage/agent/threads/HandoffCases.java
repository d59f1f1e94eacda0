package dev.postage.agent.threads;

import static dev.postage.agent.threads.ThreadCostsProgram.expect;
import static java.util.concurrent.TimeUnit.HOURS;

import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;

/** Tasks that reach another thread, and some that do not. */
// what the tasks return does not matter
@SuppressWarnings("FutureReturnValueIgnored")
public final class HandoffCases {
    private static final Runnable TASK = Thread::onSpinWait;
    private static final Executor DIRECT = Runnable::run;
    private static final ExecutorService SINGLE = Executors.newSingleThreadExecutor();
    private static final ScheduledExecutorService SCHEDULER = Executors.newScheduledThreadPool(1);
    private static final ForkJoinPool FORK_JOIN = new ForkJoinPool(1);
    private static final EventLoop EVENT_LOOP = new DefaultEventLoop();
    private static final Timer TIMER = new Timer();

    private HandoffCases() {}

    static void startThreads() throws Exception {
        for (ExecutorService executor : List.of(SINGLE, SCHEDULER, FORK_JOIN, EVENT_LOOP)) {
            CompletableFuture.runAsync(TASK, executor).get();
        }
    }

    @Costs(handoffs = 4)
    public static void submitsToPools() throws Exception {
        SINGLE.execute(TASK);
        SINGLE.submit(TASK).get();
        CompletableFuture.runAsync(TASK, SINGLE).thenRunAsync(TASK, DIRECT).get();
        SCHEDULER.execute(TASK);
    }

    @Costs(handoffs = 3)
    public static void submitsToForkJoinPools() {
        FORK_JOIN.execute(TASK);
        FORK_JOIN.submit(TASK);
        FORK_JOIN.execute(ForkJoinTask.adapt(TASK));
    }

    @Costs(handoffs = 3)
    public static void schedules() {
        SCHEDULER.schedule(TASK, 1, HOURS);
        EVENT_LOOP.schedule(TASK, 1, HOURS);
        TIMER.schedule(new Idle(), HOURS.toMillis(1));
    }

    @Costs(handoffs = 2)
    public static void passesWrappers() {
        Executor tracing = task -> SINGLE.execute(() -> task.run());
        Executor twice = task -> tracing.execute(task);
        twice.execute(TASK);
        EVENT_LOOP.execute(TASK);
    }

    @Costs(handoffs = 1)
    public static void submitsToAnUnknownExecutor() {
        Queue<Runnable> queue = new ConcurrentLinkedQueue<>();
        Executor unknown = queue::add;
        unknown.execute(TASK);
    }

    @Costs(handoffs = 2)
    public static void submitsFromInsideADirectExecutor() {
        Executor wrapped = task -> DIRECT.execute(() -> task.run());
        wrapped.execute(() -> {
            SINGLE.execute(TASK);
            SINGLE.execute(TASK);
        });
    }

    @Costs
    public static void keepsTasks() {
        DIRECT.execute(TASK);
        ImmediateEventExecutor.INSTANCE.execute(() -> ImmediateEventExecutor.INSTANCE.execute(TASK));
        new OpenCircuit().execute(TASK);
    }

    @Costs
    public static void submitsToASerialExecutorFromItsOwnTask() {
        Executor serial = new SerialExecutor(DIRECT);
        Executor wrapped = task -> serial.execute(task);
        DIRECT.execute(() -> wrapped.execute(() -> {
            wrapped.execute(TASK);
            serial.execute(TASK);
        }));
    }

    @Costs
    public static void queuesTasksThatItRunsLater() {
        ThreadlessExecutor caller = new ThreadlessExecutor();
        Executor serial = new SerialExecutor(caller);
        serial.execute(() -> serial.execute(TASK));
        serial.execute(TASK);
        serial.execute(TASK);
        caller.shutdown();
    }

    /** It does not matter whether the first task is still running when the second one arrives. */
    @Costs(handoffs = 2)
    public static void submitsToASerialExecutorOnAnotherThread() {
        Executor serial = new SerialExecutor(SINGLE);
        serial.execute(TASK);
        serial.execute(TASK);
    }

    @Costs
    public static void isRejected() {
        ThreadPoolExecutor closed = new ThreadPoolExecutor(1, 1, 1, HOURS, new LinkedBlockingQueue<>());
        closed.shutdown();
        expect(RejectedExecutionException.class, () -> closed.submit(TASK));
        closed.setRejectedExecutionHandler(new ThreadPoolExecutor.DiscardPolicy());
        closed.execute(TASK);
    }

    @Costs(threads = 1)
    public static void startsAThread() throws InterruptedException {
        Thread thread = new Thread(TASK);
        thread.start();
        thread.join();
    }

    /** Runs the cases that need the thread of an executor. */
    public static void usesOtherThreads() throws Exception {
        for (ExecutorService executor : List.of(SINGLE, SCHEDULER, EVENT_LOOP)) {
            executor.submit(() -> submitsToItself(executor)).get();
        }
        Executor serial = new SerialExecutor(FORK_JOIN);
        CompletableFuture.runAsync(() -> submitsToItsSerialExecutor(serial), serial)
                .get();
        ThreadlessExecutor caller = new ThreadlessExecutor();
        SINGLE.submit(() -> answersAWaitingCaller(new SerialExecutor(caller))).get();
        caller.shutdown();
        CompletableFuture.runAsync(HandoffCases::forks, FORK_JOIN).get();
        ExecutorService perTask = ThreadCostsProgram.threadPerTask();
        startsAThreadForATask(perTask);
        perTask.shutdown();
    }

    @Costs
    private static void submitsToItself(Executor own) {
        own.execute(TASK);
    }

    @Costs
    private static void submitsToItsSerialExecutor(Executor serial) {
        serial.execute(TASK);
    }

    @Costs(handoffs = 2)
    private static void answersAWaitingCaller(Executor serial) {
        serial.execute(TASK);
        serial.execute(TASK);
    }

    @Costs(handoffs = 1)
    private static void forks() {
        ForkJoinTask.adapt(TASK).fork();
    }

    @Costs(handoffs = 1, threads = 1)
    private static void startsAThreadForATask(ExecutorService perTask) throws Exception {
        perTask.submit(() -> 1).get();
    }

    private static final class Idle extends TimerTask {
        @Override
        public void run() {}
    }

    /** Runs one task at a time on another executor, like gRPC's {@code SerializingExecutor}. */
    private static final class SerialExecutor implements Executor, Runnable {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
        private final AtomicInteger unfinished = new AtomicInteger();
        private final Executor delegate;

        SerialExecutor(Executor delegate) {
            this.delegate = delegate;
        }

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
            if (unfinished.getAndIncrement() == 0) {
                delegate.execute(this);
            }
        }

        @Override
        public void run() {
            do {
                tasks.remove().run();
            } while (unfinished.decrementAndGet() > 0);
        }
    }

    /** Keeps tasks for the thread that created it, like the class of this name in gRPC. */
    private static final class ThreadlessExecutor implements Executor {
        private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

        @Override
        public void execute(Runnable task) {
            tasks.add(task);
        }

        void shutdown() {
            while (!tasks.isEmpty()) {
                tasks.remove().run();
            }
        }
    }

    /** Not an {@code Executor}. */
    private static final class OpenCircuit {
        void execute(Runnable task) {
            Objects.requireNonNull(task);
        }
    }
}
