package dev.postage.agent.services;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Tests that have other threads call {@link #work} a known number of times. */
public final class ThreadedSuite {
    public static final int RUNS = 12;

    private static final ExecutorService POOL = Executors.newFixedThreadPool(3);
    private static final Runnable SHARED = ThreadedSuite::work;
    private static final Runnable OFTEN_DROPPED = ThreadedSuite::work;
    private static final BlockingQueue<Runnable> QUEUE = new LinkedBlockingQueue<>();
    private static final Semaphore WORKED = new Semaphore(0);

    /** Marks a test. */
    public @interface Check {}

    private ThreadedSuite() {}

    public static void main(String[] args) throws Exception {
        List<Thread> runners = Stream.generate(() -> start(ThreadedSuite::runInParallel))
                .limit(RUNS)
                .toList();
        for (Thread runner : runners) {
            runner.join();
        }
        initialises();
        shareAWorker();
        dropTasks();
        POOL.shutdown();
        POOL.awaitTermination(1, TimeUnit.HOURS);
        timeOut();
    }

    private static void runInParallel() throws Exception {
        submits();
        forgets();
        startsThread();
        addsStages();
        streams();
        meetsTimeout();
        startsListener();
    }

    static void work() {}

    @Check
    static void submits() throws Exception {
        work();
        POOL.submit(ThreadedSuite::work).get();
    }

    @Check
    static void forgets() {
        POOL.execute(SHARED);
        POOL.execute(SHARED);
        SHARED.run();
    }

    @Check
    static void startsThread() throws InterruptedException {
        start(() -> start(ThreadedSuite::work).join()).join();
    }

    @Check
    static void addsStages() {
        CompletableFuture.runAsync(ThreadedSuite::work)
                .thenRun(ThreadedSuite::work)
                .thenRunAsync(ThreadedSuite::work, POOL)
                .join();
    }

    @Check
    static void streams() {
        IntStream.range(0, 100).parallel().forEach(i -> work());
    }

    @Check
    static void meetsTimeout() {
        assertTimeoutPreemptively(Duration.ofHours(1), ThreadedSuite::work);
    }

    @Check
    static void startsListener() throws InterruptedException {
        start(ThreadedSuite::listen).join();
    }

    static void listen() throws Exception {
        work();
        POOL.submit(ThreadedSuite::work).get();
    }

    @Check
    static void initialises() throws Exception {
        POOL.submit(() -> Table.BYTES).get();
    }

    private static final class Table {
        static final byte[] BYTES = new byte[10_000_000];
    }

    private static void shareAWorker() throws InterruptedException {
        Thread worker = startsWorker();
        while (worker.getState() != Thread.State.WAITING) {
            Thread.sleep(1);
        }
        usesWorker();
        worker.interrupt();
        worker.join();
    }

    @Check
    static Thread startsWorker() {
        Thread worker = start(() -> {
            while (true) {
                QUEUE.take().run();
                WORKED.release();
            }
        });
        QUEUE.add(ThreadedSuite::work);
        WORKED.acquireUninterruptibly();
        return worker;
    }

    @Check
    static void usesWorker() {
        QUEUE.add(ThreadedSuite::work);
        WORKED.acquireUninterruptibly();
    }

    private static void dropTasks() {
        isDropped(new ThreadPoolExecutor.DiscardPolicy());
        OFTEN_DROPPED.run();
        isDropped((task, pool) -> {});
        followsDropped();
    }

    @Check
    static void isDropped(RejectedExecutionHandler handler) {
        ExecutorService closed = new ThreadPoolExecutor(1, 1, 0, TimeUnit.SECONDS, new SynchronousQueue<>(), handler);
        closed.shutdown();
        closed.execute(OFTEN_DROPPED);
    }

    @Check
    static void followsDropped() {
        POOL.execute(OFTEN_DROPPED);
    }

    private static void timeOut() {
        try {
            abandonsThread();
        } catch (TimeoutException expected) {
            start(ThreadedSuite::isAbandoned);
            WORKED.acquireUninterruptibly();
        }
    }

    @Check
    static void abandonsThread() throws TimeoutException {
        start(ThreadedSuite::neverEnd);
        WORKED.acquireUninterruptibly();
        throw new TimeoutException();
    }

    @Check
    static void isAbandoned() throws IOException {
        neverEnd();
    }

    /** Stays runnable without using a processor. */
    private static void neverEnd() throws IOException {
        Pipe pipe = Pipe.open();
        work();
        WORKED.release();
        pipe.source().read(ByteBuffer.allocate(1));
    }

    private interface Body {
        void run() throws Exception;
    }

    private static Thread start(Body body) {
        Thread thread = new Thread(() -> {
            try {
                body.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        });
        thread.setDaemon(true);
        thread.start();
        return thread;
    }
}
