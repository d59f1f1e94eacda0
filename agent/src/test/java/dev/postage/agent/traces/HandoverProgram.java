package dev.postage.agent.traces;

import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Hands the same work to other threads, once from a method and once from beside it. */
public final class HandoverProgram {
    private static final ExecutorService POOL = Executors.newSingleThreadExecutor();
    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor();
    private static final ForkJoinPool FORKING = new ForkJoinPool(1);
    private static final Timer OLD_TIMER = new Timer(true);
    private static final Executor DIRECT = Runnable::run;
    private static final Executor FULL = task -> {
        throw new RejectedExecutionException();
    };

    private static ExecutorService cold;
    private static CountDownLatch done;
    private static volatile int answer;

    /** Of the array that the work allocates: 4 to the power of the way's position, repeating after eight ways. */
    private static volatile int length;

    private HandoverProgram() {}

    /**
     * Hands over in each way.
     *
     * @param arguments the ways
     */
    public static void main(String[] arguments) throws InterruptedException {
        for (int i = 0; i < arguments.length; i++) {
            String way = arguments[i];
            length = 1 << (2 * (i % 8));
            done = new CountDownLatch(1);
            handOver(way);
            done.await();
            cold = Executors.newSingleThreadExecutor();
            done = new CountDownLatch(1);
            handle(way);
            done.await();
            // also on a thread that the method has caused to be started
            done = new CountDownLatch(1);
            cold.execute(HandoverProgram::work);
            done.await();
            cold.shutdown();
        }
        POOL.shutdown();
        TIMER.shutdown();
        FORKING.shutdown();
        System.out.println(answer);
    }

    private static void handle(String way) {
        handOver(way);
    }

    private static void handOver(String way) {
        switch (way) {
            case "execute" -> POOL.execute(HandoverProgram::work);
            case "cold" -> (cold == null ? POOL : cold).execute(HandoverProgram::work);
            case "submit" -> {
                var unused = POOL.submit(HandoverProgram::called);
            }
            case "schedule" -> {
                var unused = TIMER.schedule(HandoverProgram::called, 1, TimeUnit.MILLISECONDS);
            }
            case "fork" -> FORKING.execute(HandoverProgram::work);
            case "future" -> {
                var unused = CompletableFuture.runAsync(() -> {}, POOL).thenRunAsync(HandoverProgram::work, FORKING);
            }
            case "thread" -> new Thread(HandoverProgram::work).start();
            case "twice" -> POOL.execute(() -> FORKING.execute(HandoverProgram::work));
            case "forked" -> {
                var unused = ForkJoinTask.adapt(HandoverProgram::work).fork();
            }
            case "pool" -> {
                var unused = FORKING.submit(HandoverProgram::called);
            }
            case "delayed" ->
                CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, POOL)
                        .execute(HandoverProgram::work);
            case "timer" -> OLD_TIMER.schedule(new Work(), 1);
            case "never" -> {
                OLD_TIMER.schedule(new Work(), TimeUnit.DAYS.toMillis(1));
                done.countDown();
            }
            case "direct" -> DIRECT.execute(HandoverProgram::work);
            case "direct-then-pool" -> DIRECT.execute(() -> POOL.execute(HandoverProgram::work));
            case "rejected" -> retry();
            case "virtual", "virtual-executor" -> virtual(way);
            default -> throw new IllegalArgumentException(way);
        }
    }

    private static void retry() {
        try {
            FULL.execute(HandoverProgram::work);
        } catch (RejectedExecutionException e) {
            POOL.execute(HandoverProgram::work);
        }
    }

    /** By reflection, because this is compiled for JDK 17. */
    private static void virtual(String way) {
        Runnable work = HandoverProgram::work;
        try {
            if (way.equals("virtual")) {
                Thread.class.getMethod("startVirtualThread", Runnable.class).invoke(null, work);
            } else {
                Object executor = Executors.class
                        .getMethod("newVirtualThreadPerTaskExecutor")
                        .invoke(null);
                var unused = ((ExecutorService) executor).submit(work);
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("no virtual threads", e);
        }
    }

    private static final class Work extends TimerTask {
        @Override
        public void run() {
            work();
        }
    }

    private static String called() {
        work();
        return "";
    }

    /** 7 instructions and one object. */
    private static void work() {
        answer = new long[length].length;
        done.countDown();
    }
}
