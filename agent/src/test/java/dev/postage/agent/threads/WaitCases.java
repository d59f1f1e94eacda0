package dev.postage.agent.threads;

import static dev.postage.agent.threads.ThreadCostsProgram.expect;
import static java.util.concurrent.TimeUnit.HOURS;
import static java.util.concurrent.TimeUnit.MICROSECONDS;
import static java.util.concurrent.TimeUnit.MILLISECONDS;

import java.io.IOException;
import java.lang.ref.ReferenceQueue;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Exchanger;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.LinkedTransferQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.Semaphore;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.concurrent.locks.StampedLock;

/** Waits that run into their limit, and some that do not. */
// each wait is meant to happen once, whatever its result
@SuppressWarnings({"WaitNotInLoop", "ReturnValueIgnored"})
public final class WaitCases {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private WaitCases() {}

    @Costs(waits = 3, micros = 2_000 + 1_500 + 300)
    public static void sleeps() throws InterruptedException {
        Thread.sleep(2);
        Thread.sleep(1, 500_000);
        MICROSECONDS.sleep(300);
    }

    @Costs(waits = 2, micros = 2_000 + 3_000)
    public static void sleepsUnderOtherNames() throws InterruptedException {
        Sleeper.nap();
        sleep(1);
    }

    @Costs(waits = 4, micros = 2_000 + 1_250 + 3_000 + 4_000)
    public static void waitsOnMonitors() throws InterruptedException {
        Object monitor = new Object();
        synchronized (monitor) {
            monitor.wait(2);
            monitor.wait(1, 250_000);
        }
        Thread.currentThread().join(3);
        new ReferenceQueue<>().remove(4);
    }

    @Costs(waits = 2, micros = 700 + 1)
    public static void parks() {
        LockSupport.unpark(Thread.currentThread());
        LockSupport.parkNanos(HOURS.toNanos(1));
        LockSupport.parkNanos(700_000);
        LockSupport.parkNanos(LOOPBACK, 1);
    }

    @Costs(waits = 5, micros = 5 * 5_000)
    public static void pollsQueues() throws InterruptedException {
        new LinkedBlockingQueue<>().poll(5, MILLISECONDS);
        new SynchronousQueue<>().poll(5, MILLISECONDS);
        new LinkedTransferQueue<>().poll(5, MILLISECONDS);
        BlockingQueue<String> queue = new ArrayBlockingQueue<>(1);
        queue.poll(5, MILLISECONDS);
        queue.offer("fits", 5, MILLISECONDS);
        queue.offer("does not fit", 5, MILLISECONDS);
    }

    @Costs(waits = 5, micros = 5 * 2_000)
    public static void awaitsSynchronizers() throws InterruptedException {
        new CountDownLatch(1).await(2, MILLISECONDS);
        new Semaphore(0).tryAcquire(2, MILLISECONDS);
        StampedLock stamped = new StampedLock();
        stamped.writeLock();
        stamped.tryReadLock(2, MILLISECONDS);
        Lock lock = new ReentrantLock();
        Condition never = lock.newCondition();
        lock.lock();
        try {
            never.await(2, MILLISECONDS);
            never.awaitNanos(2_000_000);
        } finally {
            lock.unlock();
        }
    }

    @Costs(waits = 6, micros = 6 * 2_000)
    public static void endsInTimeoutExceptions() {
        expect(TimeoutException.class, () -> new CompletableFuture<>().get(2, MILLISECONDS));
        expect(TimeoutException.class, () -> new FutureTask<>(() -> 1).get(2, MILLISECONDS));
        expect(TimeoutException.class, () -> ForkJoinTask.adapt(() -> 1).get(2, MILLISECONDS));
        expect(TimeoutException.class, () -> new Exchanger<>().exchange(1, 2, MILLISECONDS));
        expect(TimeoutException.class, () -> new CyclicBarrier(2).await(2, MILLISECONDS));
        expect(TimeoutException.class, () -> new Phaser(1).awaitAdvanceInterruptibly(0, 2, MILLISECONDS));
    }

    @Costs(waits = 1, micros = 5_000)
    public static void parksAgainAfterAnEarlyWakeUp() throws InterruptedException {
        LockSupport.unpark(Thread.currentThread());
        new LinkedBlockingQueue<>().poll(5, MILLISECONDS);
    }

    @Costs(waits = 1, micros = 2_000)
    public static void sleepsInsideALongerWait() throws Exception {
        new CyclicBarrier(1, WaitCases::sleepUnchecked).await(1, HOURS);
    }

    private static void sleepUnchecked() {
        try {
            Thread.sleep(2);
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The tiny timeouts have passed by the time that the calls return. */
    @Costs
    public static void succeedsOrIsInterrupted() throws Exception {
        new CountDownLatch(0).await(1, MICROSECONDS);
        CompletableFuture.completedFuture(null).get(1, MICROSECONDS);
        new LinkedBlockingQueue<>().poll(0, MILLISECONDS);
        Thread.sleep(0);
        Thread.currentThread().interrupt();
        expect(InterruptedException.class, () -> new LinkedBlockingQueue<>().poll(1, MICROSECONDS));
        Thread.currentThread().interrupt();
        expect(InterruptedException.class, () -> sleep(1_000_000));
    }

    @Costs(waits = 1, micros = 3_000)
    public static void selects() throws IOException {
        try (Selector selector = Selector.open()) {
            selector.select(3);
            selector.selectNow();
            selector.wakeup().select(1);
        }
    }

    @Costs(waits = 4, micros = 2_000 + 3_000 + 4_000 + 5_000)
    public static void readsSockets() throws IOException {
        try (ServerSocket server = new ServerSocket(0, 2, LOOPBACK);
                DatagramSocket datagrams = new DatagramSocket(0, LOOPBACK)) {
            server.setSoTimeout(2);
            expect(SocketTimeoutException.class, server::accept);
            readNothing(new Socket(LOOPBACK, server.getLocalPort()), 3);
            readNothing(SocketChannel.open(server.getLocalSocketAddress()).socket(), 4);
            datagrams.setSoTimeout(5);
            expect(SocketTimeoutException.class, () -> receive(datagrams));
        }
    }

    private static void readNothing(Socket socket, int millis) throws IOException {
        try (socket) {
            socket.setSoTimeout(millis);
            expect(SocketTimeoutException.class, socket.getInputStream()::read);
        }
    }

    private static Void receive(DatagramSocket socket) throws IOException {
        socket.receive(new DatagramPacket(new byte[1], 1));
        return null;
    }

    private static Void sleep(int units) throws InterruptedException {
        sleep((long) units);
        return null;
    }

    /** Looks like {@code Thread.sleep} to its callers. */
    private static void sleep(long units) throws InterruptedException {
        Thread.sleep(3 * units);
    }

    private static final class Sleeper extends Thread {
        static void nap() throws InterruptedException {
            sleep(2);
        }
    }
}
