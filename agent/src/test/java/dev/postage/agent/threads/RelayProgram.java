package dev.postage.agent.threads;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Runs chains of virtual threads, in which each starts the next and ends. Few are alive, but all carriers end them all the time. */
public final class RelayProgram {
    private RelayProgram() {}

    /** Arguments: the number of chains, and the number of threads in each. */
    public static void main(String[] arguments) throws Exception {
        int chains = Integer.parseInt(arguments[0]);
        int length = Integer.parseInt(arguments[1]);
        // this class is compiled for Java 17, which has no virtual threads
        ExecutorService executor = (ExecutorService)
                Executors.class.getMethod("newVirtualThreadPerTaskExecutor").invoke(null);
        CountDownLatch finished = new CountDownLatch(chains);
        for (int i = 0; i < chains; i++) {
            relay(executor, length, finished);
        }
        finished.await();
    }

    private static void relay(ExecutorService executor, int remaining, CountDownLatch finished) {
        if (remaining == 0) {
            finished.countDown();
            return;
        }
        executor.execute(() -> {
            work();
            relay(executor, remaining - 1, finished);
        });
    }

    /** Three instructions and one object. */
    private static Object work() {
        return new Object[1];
    }
}
