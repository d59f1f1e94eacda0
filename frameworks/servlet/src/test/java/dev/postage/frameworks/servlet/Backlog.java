package dev.postage.frameworks.servlet;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A thread that takes tasks from a plain queue, so the agent cannot tell whose they are. */
final class Backlog {

    private static final BlockingQueue<Runnable> TASKS = new LinkedBlockingQueue<>();

    private Backlog() {}

    static void start() {
        new Thread(() -> {
                    try {
                        while (true) {
                            TASKS.take().run();
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                })
                .start();
    }

    static void add(Runnable task) {
        TASKS.add(task);
    }
}
