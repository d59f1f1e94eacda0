package dev.postage.report.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 30, unit = TimeUnit.SECONDS)
final class WorkerPoolTest {
    private static final int JOBS = 40;

    /** Neither of two jobs ends before both have begun. */
    @Test
    void runsOneJobPerWorkerInParallel() throws InterruptedException {
        CyclicBarrier both = new CyclicBarrier(2);
        WorkerPool.Job<String, String> job = worker -> {
            try {
                both.await();
            } catch (java.util.concurrent.BrokenBarrierException e) {
                throw new IllegalStateException(e);
            }
            return worker;
        };
        assertThat(new WorkerPool<>(List.of("left", "right")).all(List.of(job, job)))
                .containsExactlyInAnyOrder("left", "right");
    }

    @Test
    void neverSharesAWorkerAndKeepsResultsInOrder() throws InterruptedException {
        List<WorkerPool.Job<AtomicInteger, Integer>> jobs = new ArrayList<>();
        List<Integer> expected = new ArrayList<>();
        AtomicBoolean shared = new AtomicBoolean();
        for (int i = 0; i < JOBS; i++) {
            int number = i;
            expected.add(number);
            jobs.add(worker -> {
                shared.compareAndSet(false, worker.incrementAndGet() != 1);
                TimeUnit.MILLISECONDS.sleep(1);
                worker.decrementAndGet();
                return number;
            });
        }
        WorkerPool<AtomicInteger> pool =
                new WorkerPool<>(List.of(new AtomicInteger(), new AtomicInteger(), new AtomicInteger()));
        assertThat(pool.all(jobs)).isEqualTo(expected);
        assertThat(shared).isFalse();
    }

    @Test
    void aJobThatIsInterruptedInterruptsTheCaller() {
        WorkerPool<String> pool = new WorkerPool<>(List.of("only"));
        assertThatExceptionOfType(InterruptedException.class)
                .isThrownBy(() -> pool.all(List.of(worker -> {
                    throw new InterruptedException("stopped");
                })))
                .withMessage("stopped");
    }

    @Test
    void interruptingTheCallerInterruptsTheJobs() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CountDownLatch interrupted = new CountDownLatch(1);
        Thread caller = new Thread(() -> {
            try {
                new WorkerPool<>(List.of("only")).all(List.of(worker -> {
                    begun.countDown();
                    try {
                        new CountDownLatch(1).await();
                    } catch (InterruptedException e) {
                        interrupted.countDown();
                        throw e;
                    }
                    return worker;
                }));
            } catch (InterruptedException expected) {
                Thread.currentThread().interrupt();
            }
        });
        caller.start();
        begun.await();
        caller.interrupt();
        interrupted.await();
        caller.join();
    }

    @Test
    void anErrorInAJobReachesTheCaller() {
        WorkerPool<String> pool = new WorkerPool<>(List.of("only"));
        assertThatExceptionOfType(StackOverflowError.class)
                .isThrownBy(() -> pool.all(List.of(worker -> {
                    throw new StackOverflowError();
                })));
    }
}
