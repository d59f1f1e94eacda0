package dev.postage.agent.traces.kafka.clients.producer;

import dev.postage.agent.traces.kafka.common.utils.Time;
import java.util.concurrent.CompletableFuture;

/** Prints whether a delivery's dates are behind what another thread has already read: its own, and one for a deadline. */
public final class DeadlineProgram {
    private static final Time TIME = () -> System.currentTimeMillis();
    private static final long LAG_MS = 100;

    private DeadlineProgram() {}

    public static void main(String[] arguments) {
        deliver();
    }

    static void deliver() {
        long start = System.currentTimeMillis();
        CompletableFuture<Long> elsewhere =
                CompletableFuture.supplyAsync(() -> await(start + LAG_MS), task -> new Thread(task).start());
        while (!elsewhere.isDone()) {
            // waiting would advance this thread's clock
            Thread.onSpinWait();
        }
        long seenElsewhere = elsewhere.join();
        System.out.println("deadline behind: " + (TIME.milliseconds() < seenElsewhere));
        System.out.println("own date behind: " + (System.currentTimeMillis() < seenElsewhere));
    }

    private static long await(long date) {
        while (System.currentTimeMillis() < date) {
            Thread.onSpinWait();
        }
        return System.currentTimeMillis();
    }
}
