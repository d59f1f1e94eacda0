package dev.postage.agent.traces;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Does the same work below a method and beside it. */
public final class InsideProgram {
    private static int answer;

    private InsideProgram() {}

    /**
     * Runs some of the ways into a method.
     *
     * @param arguments their names
     */
    public static void main(String[] arguments) throws InterruptedException {
        work();
        for (String way : arguments) {
            switch (way) {
                case "once" -> handle(1);
                case "recursion" -> handle(3);
                case "exception" -> fail();
                case "elsewhere" -> elsewhere();
                case "unawaited" -> unawaited();
                case "thread" -> {
                    Thread thread = new Thread(() -> handle(1), "handler");
                    thread.start();
                    thread.join();
                }
                default -> throw new IllegalArgumentException(way);
            }
            work();
        }
        System.out.println(answer);
    }

    /** 10 instructions and one object for each step. */
    private static void handle(int steps) {
        answer += new int[2].length;
        if (steps > 1) {
            handle(steps - 1);
        }
    }

    private static void fail() {
        try {
            throwing(new IllegalStateException());
        } catch (IllegalStateException e) {
            work();
        }
    }

    /** 2 instructions. */
    private static void throwing(IllegalStateException exception) {
        throw exception;
    }

    /** The thread that it waits for works beside the method, which has not started it. */
    private static void elsewhere() throws InterruptedException {
        Thread thread = new Thread(InsideProgram::work, "other");
        thread.start();
        waiting(thread);
    }

    private static void waiting(Thread thread) throws InterruptedException {
        thread.join();
    }

    /** Queues the same task a hundred times, for a thread that does not keep the JVM alive. */
    private static void unawaited() {
        ExecutorService pool = Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, "pool");
            thread.setDaemon(true);
            return thread;
        });
        for (int i = 0; i < 100; i++) {
            pool.execute(InsideProgram::slowWork);
        }
    }

    private static void slowWork() {
        for (int i = 0; i < 100_000; i++) {
            answer++;
        }
        work();
    }

    private static void work() {
        answer += new long[4].length;
    }
}
