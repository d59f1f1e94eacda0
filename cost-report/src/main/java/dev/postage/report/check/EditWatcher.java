package dev.postage.report.check;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Starts a round of measuring whenever a compiler has finished writing to a class path, and stops one that is out of
 * date. It polls, because the JDK's watch service takes seconds on macOS, and loses a folder that a build replaces.
 */
final class EditWatcher {
    private static final Duration PAUSE = Duration.ofMillis(50);

    /** A compiler is taken to have finished when it has written nothing for this long. */
    private static final Duration QUIET = Duration.ofMillis(150);

    /** How long a build may take to write a jar or folder again, before a round starts without it. */
    private static final Duration QUIET_IF_MISSING = Duration.ofSeconds(3);

    /** With a large class path, the pause is this many times as long as a look at it takes. */
    private static final int PAUSE_FACTOR = 10;

    private final Supplier<List<Path>> locations;
    private final Round round;
    private final Cleanup cleanup;

    private ClassSnapshot latest = ClassSnapshot.EMPTY;
    private long changedNs;
    private long lookNs;

    /** Measures once, on a thread of its own, and reports its own failures. */
    @FunctionalInterface
    interface Round {
        /**
         * Returns when the round has ended.
         *
         * @param changed the top-level classes that have changed since the last round that was not stopped
         * @param own is closed when the round ends or is stopped
         * @param isCurrent whether the files are still those that the round began with
         */
        void measure(Set<String> changed, Cleanup own, BooleanSupplier isCurrent) throws InterruptedException;
    }

    /**
     * @param locations the files and folders to watch, which may differ at each look. Called from several threads
     * @param cleanup stops the round that is under way when the command ends
     */
    EditWatcher(Supplier<List<Path>> locations, Round round, Cleanup cleanup) {
        this.locations = locations;
        this.round = round;
        this.cleanup = cleanup;
    }

    /** Starts a round at once, and continues until the thread is interrupted or {@code wanted} returns false. */
    void run(BooleanSupplier wanted) throws LaunchException, IOException, InterruptedException {
        ClassSnapshot measured = ClassSnapshot.EMPTY;
        latest = latest.next(locations.get());
        while (wanted.getAsBoolean()) {
            ClassSnapshot begun = latest;
            boolean finished = finishes(begun, begun.changedSince(measured));
            measured = finished ? begun : measured;
            // a stopped round may have shown some of its numbers, so it is repeated even if the edit was undone
            while (wanted.getAsBoolean() && !isReady(begun, finished)) {
                poll();
            }
        }
    }

    private boolean isReady(ClassSnapshot begun, boolean finished) {
        Duration quiet = latest.lacksPartOf(begun) ? QUIET_IF_MISSING : QUIET;
        return System.nanoTime() - changedNs >= quiet.toNanos()
                && (!finished || !latest.changedSince(begun).isEmpty());
    }

    /** False if the files have changed meanwhile. */
    private boolean finishes(ClassSnapshot begun, Set<String> changed)
            throws LaunchException, IOException, InterruptedException {
        try (Cleanup.Held<Cleanup> own = cleanup.hold(Cleanup::new, Cleanup::close)) {
            Thread worker = new Thread(() -> measure(changed, own.value(), begun), "round");
            worker.start();
            try {
                boolean ended;
                do {
                    // in this order, because the worker keeps quiet about a change that the last look has missed
                    ended = !worker.isAlive();
                    poll();
                } while (!ended && latest.isSameAs(begun));
            } finally {
                worker.interrupt();
                worker.join();
            }
        }
        return latest.isSameAs(begun);
    }

    private void measure(Set<String> changed, Cleanup own, ClassSnapshot begun) {
        try {
            round.measure(changed, own, () -> isCurrent(begun));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean isCurrent(ClassSnapshot begun) {
        try {
            return !Thread.currentThread().isInterrupted()
                    && begun.next(locations.get()).isSameAs(begun);
        } catch (IOException _) {
            return false;
        }
    }

    private void poll() throws IOException, InterruptedException {
        TimeUnit.NANOSECONDS.sleep(Math.max(PAUSE.toNanos(), PAUSE_FACTOR * lookNs));
        long startNs = System.nanoTime();
        ClassSnapshot now = latest.next(locations.get());
        if (now.isSameAs(latest)) {
            lookNs = System.nanoTime() - startNs;
        } else {
            changedNs = System.nanoTime();
        }
        latest = now;
    }
}
