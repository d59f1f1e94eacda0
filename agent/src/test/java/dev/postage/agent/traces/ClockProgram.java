package dev.postage.agent.traces;

import java.nio.channels.Selector;
import java.time.Instant;
import java.util.Date;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/** Says what time its deliveries see. Times are nanoseconds, but for dates. */
public final class ClockProgram {
    private static final Object MONITOR = new Object();
    private static final ReentrantLock LOCK = new ReentrantLock();
    private static final Condition NEVER = LOCK.newCondition();

    private ClockProgram() {}

    /** One delivery for each argument; the first argument is a time in milliseconds that the start takes. */
    public static void main(String[] arguments) throws Exception {
        if (arguments[1].equals("poll-select")) {
            System.setProperty("java.nio.channels.spi.SelectorProvider", "sun.nio.ch.PollSelectorProvider");
        }
        pass(Long.parseLong(arguments[0]));
        for (int i = 1; i < arguments.length; i++) {
            deliver(arguments[i]);
        }
    }

    private static void deliver(String way) throws Exception {
        if (way.equals("date")) {
            System.out.println("date " + Instant.now());
            return;
        }
        if (way.equals("late-loop")) {
            pass(150);
        }
        // The other thread goes first: real time that passes after this thread's first reading counts toward a
        // deadline.
        long began = elsewhere();
        long before = System.nanoTime();
        wait(way);
        long seen = System.nanoTime() - before;
        System.out.println(way + " " + seen + " " + (elsewhere() - began));
    }

    // nothing comes that a loop would wait for, and awaitUntil takes nothing but a Date
    @SuppressWarnings({"WaitNotInLoop", "JavaUtilDate"})
    private static void wait(String way) throws Exception {
        switch (way) {
            case "sleep" -> Thread.sleep(30);
            case "units" -> TimeUnit.MICROSECONDS.sleep(30_000);
            case "monitor" -> {
                synchronized (MONITOR) {
                    MONITOR.wait(30);
                }
            }
            case "interface" -> Pauses.sleep(30);
            case "select", "poll-select" -> {
                try (Selector selector = Selector.open()) {
                    selector.select(30);
                }
            }
            case "park" -> LockSupport.parkNanos(30_000_000);
            case "until" -> LockSupport.parkUntil(System.currentTimeMillis() + 30);
            case "condition" -> {
                LOCK.lock();
                try {
                    NEVER.awaitUntil(new Date(System.currentTimeMillis() + 30));
                } finally {
                    LOCK.unlock();
                }
            }
            case "queue" -> new ArrayBlockingQueue<String>(1).poll(30, TimeUnit.MILLISECONDS);
            case "held-up" -> new SlowLock().tryAcquireNanos(1, 600_000_000);
            case "woken" -> wokenEarly();
            case "loop", "late-loop" -> {
                long deadline = System.nanoTime() + 200_000_000;
                while (System.nanoTime() < deadline) {
                    Thread.onSpinWait();
                }
            }
            case "work" -> pass(200);
            case "long" -> pass(2_500);
            case "polls" -> {
                for (int i = 0; i < 5; i++) {
                    Thread.sleep(30);
                }
            }
            default -> throw new IllegalArgumentException(way);
        }
    }

    /** A call of its method looks like one of {@code Thread.sleep} in a subclass. */
    private interface Pauses {
        static void sleep(long millis) throws InterruptedException {
            Thread.sleep(millis);
        }
    }

    /** Is never free, and takes 5 ms to say so, like a thread that loses its processor just before it parks. */
    private static final class SlowLock extends AbstractQueuedSynchronizer {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean tryAcquire(int permits) {
            long end = elsewhere() + 5_000_000;
            while (elsewhere() < end) {
                Thread.onSpinWait();
            }
            return false;
        }
    }

    /** Waits 200 ms for what does not come, and is woken all the time. */
    private static void wokenEarly() throws InterruptedException {
        AtomicBoolean over = new AtomicBoolean();
        Thread waker = new Thread(() -> {
            while (!over.get()) {
                synchronized (MONITOR) {
                    MONITOR.notifyAll();
                }
                LockSupport.parkNanos(20_000_000);
            }
        });
        waker.start();
        long deadline = System.currentTimeMillis() + 200;
        synchronized (MONITOR) {
            for (long rest = 200; rest > 0; rest = deadline - System.currentTimeMillis()) {
                MONITOR.wait(rest);
            }
        }
        over.set(true);
        waker.join();
    }

    /** Computes for so many milliseconds as another thread sees them. */
    private static void pass(long milliseconds) throws InterruptedException {
        CountDownLatch passed = new CountDownLatch(1);
        Thread other = new Thread(() -> {
            LockSupport.parkNanos(milliseconds * 1_000_000);
            passed.countDown();
        });
        other.start();
        while (passed.getCount() > 0) {
            Thread.onSpinWait();
        }
        other.join();
    }

    /**
     * The time that a thread sees which handles no delivery. The one that asks does not wait for it, because a short wait is only
     * added to the clock later, when it would bring a deadline closer.
     */
    private static long elsewhere() {
        long[] time = new long[1];
        Thread other = new Thread(() -> time[0] = System.nanoTime());
        other.start();
        while (other.isAlive()) {
            Thread.onSpinWait();
        }
        return time[0];
    }
}
