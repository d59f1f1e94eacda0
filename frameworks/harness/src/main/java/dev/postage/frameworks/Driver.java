package dev.postage.frameworks;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A thread that answers for all requests, as a database driver's does. Its queue is no executor, so nothing is handed over to it. */
public final class Driver {

    private final BlockingQueue<Runnable> answers = new LinkedBlockingQueue<>();

    /** Starts the thread. */
    public Driver() {
        new Thread(this::serve, "driver").start();
    }

    /** Runs the answer on that thread. */
    public void later(Runnable answer) {
        answers.add(answer);
    }

    private void serve() {
        try {
            while (true) {
                Runnable answer = answers.take();
                // no row may include this
                Work.times(1_000);
                answer.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
