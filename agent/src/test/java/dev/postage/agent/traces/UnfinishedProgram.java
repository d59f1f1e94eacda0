package dev.postage.agent.traces;

import java.util.List;
import java.util.concurrent.locks.LockSupport;

/** Works in methods that never return. */
public final class UnfinishedProgram {
    private static final Object MONITOR = new Object();

    @SuppressWarnings("UnusedVariable") // only the work of adding matters
    private static long sum;

    private static volatile boolean started;
    private static volatile boolean spinning;

    private UnfinishedProgram() {}

    /**
     * Ends in one way.
     *
     * @param arguments the number of steps, and its name
     */
    public static void main(String[] arguments) throws InterruptedException {
        int steps = Integer.parseInt(arguments[0]);
        if (!List.of("park", "monitor", "spin").contains(arguments[1])) {
            beginStretch();
        }
        switch (arguments[1]) {
            case "exit" -> endByExit(steps);
            case "callee" -> endInCallee(steps);
            case "recursion" -> endInRecursion(steps);
            case "park" -> awaitState(daemon(() -> endParked(steps)), Thread.State.WAITING);
            case "monitor" -> {
                synchronized (MONITOR) {
                    awaitState(daemon(() -> endBlocked(steps)), Thread.State.BLOCKED);
                    System.exit(0);
                }
            }
            case "spin" -> {
                daemon(() -> endless(steps));
                while (!spinning) {
                    Thread.sleep(1);
                }
            }
            default -> throw new IllegalArgumentException(arguments[1]);
        }
    }

    /** The independent count lists the methods that one thread runs after its second call of {@link #unit}. */
    private static void beginStretch() {
        unit();
        unit();
    }

    private static void unit() {}

    private static Thread daemon(Runnable body) {
        Thread thread = new Thread(
                () -> {
                    beginStretch();
                    started = true;
                    body.run();
                },
                "daemon");
        thread.setDaemon(true);
        thread.start();
        return thread;
    }

    private static void awaitState(Thread thread, Thread.State state) throws InterruptedException {
        while (!started || thread.getState() != state) {
            Thread.sleep(1);
        }
    }

    private static void endByExit(int steps) {
        for (int i = 0; i < steps; i++) {
            sum += i;
        }
        System.exit(0);
    }

    private static void endInCallee(int steps) {
        for (int i = 0; i < steps; i++) {
            sum += i;
        }
        endInRecursion(0);
    }

    @SuppressWarnings("InfiniteRecursion") // the JVM exits at the bottom
    private static void endInRecursion(int steps) {
        sum += steps;
        if (steps == 0) {
            Runtime.getRuntime().exit(0);
        }
        endInRecursion(steps - 1);
    }

    private static void endParked(int steps) {
        for (int i = 0; i < steps; i++) {
            sum += i;
        }
        park();
    }

    private static void park() {
        while (true) {
            LockSupport.park();
        }
    }

    private static void endBlocked(int steps) {
        for (int i = 0; i < steps; i++) {
            sum += i;
        }
        synchronized (MONITOR) {
            sum++;
        }
    }

    private static void endless(int steps) {
        for (long i = 0; ; i++) {
            spinning = i >= steps;
        }
    }
}
