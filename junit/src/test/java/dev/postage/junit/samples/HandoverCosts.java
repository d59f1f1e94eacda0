package dev.postage.junit.samples;

import dev.postage.junit.MessageCost;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;

/** A test whose work is done by another thread. */
class HandoverCosts {
    private static final ExecutorService POOL = Executors.newSingleThreadExecutor();

    @AfterAll
    static void stopPool() {
        POOL.shutdown();
    }

    @MessageCost(objects = "100", messages = 10)
    void twoTasks() throws InterruptedException, ExecutionException {
        POOL.submit(() -> new byte[64]).get();
        POOL.submit(() -> new byte[64]).get();
    }
}
