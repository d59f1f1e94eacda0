package dev.postage.report.measure;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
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

    /** What a worker does with an item. */
    @FunctionalInterface
    interface Job<T, I, R> {

        R run(T worker, I item) throws InterruptedException;
    }

    /**
     * Runs the job for each item, starting in their order.
     *
     * @return the results in the order of the items
     * @throws InterruptedException if interrupted while waiting; the jobs are then interrupted too
     */
    <I, R> List<R> each(List<I> items, Job<T, I, R> job) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(number, task -> new Thread(task, "scenarios"));
        try {
            Queue<Future<R>> futures = new ArrayDeque<>();
            for (I item : items) {
                futures.add(threads.submit(() -> withWorker(job, item)));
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
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private <I, R> R withWorker(Job<T, I, R> job, I item) throws InterruptedException {
        // there are as many workers as threads, so one is always free
        T own = workers.remove();
        try {
            return job.run(own, item);
        } finally {
            workers.add(own);
        }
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
