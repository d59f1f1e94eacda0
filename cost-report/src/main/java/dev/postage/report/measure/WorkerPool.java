package dev.postage.report.measure;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Runs jobs in parallel, each with exclusive use of one worker.
 *
 * @param <T> the type of the workers
 */
final class WorkerPool<T> {
    private static final int MAX_END_SECONDS = 10;

    private final Queue<T> workers;
    private final int number;

    /** @param workers one for each thread, at least one */
    WorkerPool(List<T> workers) {
        this.workers = new ConcurrentLinkedQueue<>(workers);
        this.number = workers.size();
    }

    /** A task that needs a worker. */
    @FunctionalInterface
    interface Job<T, R> {
        /** Runs the task. */
        R run(T worker) throws InterruptedException;
    }

    /**
     * Runs all jobs, starting them in order.
     *
     * @return the results in the order of the jobs
     * @throws InterruptedException if interrupted while waiting; the jobs are then interrupted too
     */
    <R> List<R> all(List<Job<T, R>> jobs) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(number, task -> new Thread(task, "scenarios"));
        try {
            Queue<Future<R>> futures = new ArrayDeque<>();
            for (Job<T, R> job : jobs) {
                futures.add(threads.submit(withWorker(job)));
            }
            List<R> results = new ArrayList<>();
            for (Future<R> future : futures) {
                results.add(result(future));
            }
            return results;
        } finally {
            threads.shutdownNow();
            end(threads);
        }
    }

    /** Waits for the jobs, because the caller is about to release what they use. */
    private static void end(ExecutorService threads) {
        try {
            threads.awaitTermination(MAX_END_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private <R> Callable<R> withWorker(Job<T, R> job) {
        return () -> {
            // there are as many workers as threads, so one is always free
            T own = workers.remove();
            try {
                return job.run(own);
            } finally {
                workers.add(own);
            }
        };
    }

    private static <R> R result(Future<R> future) throws InterruptedException {
        try {
            return future.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof InterruptedException) {
                throw new InterruptedException(e.getCause().getMessage());
            }
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
