package dev.postage.frameworks;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.SnapshotRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Ends a program once its server is idle. A server responds before it is done, and at exit the agent waits only briefly. */
final class ServiceEnd {

    private static final long TIME_LIMIT_MINUTES = 5;
    private static final long POLL_MS = 20;

    /** How many snapshots to wait for incomplete requests. A connection that brought no request stays among them forever. */
    private static final int PATIENT_SNAPSHOTS = 20;

    /** How many idle snapshots it takes otherwise, because a task may be between two threads. */
    private static final int IDLE_SNAPSHOTS = 2;

    private final long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(TIME_LIMIT_MINUTES);
    private final Process process;
    private final Path counts;

    ServiceEnd(Process process, Path counts) {
        this.process = process;
        this.counts = counts;
    }

    /** Returns whether the program has succeeded in time. */
    boolean await() throws IOException, InterruptedException {
        if (awaitFile(counts.resolveSibling(Launcher.DONE), true)) {
            awaitIdle();
        }
        process.getOutputStream().close();
        return process.waitFor(deadlineNs - System.nanoTime(), TimeUnit.NANOSECONDS) && process.exitValue() == 0;
    }

    private void awaitIdle() throws IOException, InterruptedException {
        int idle = 0;
        int needed = IDLE_SNAPSHOTS;
        while (idle < needed && awaitFile(Files.createFile(SnapshotRequest.ROWS.file(counts)), false)) {
            ServiceCounts service = CountsReader.read(counts).service().orElseThrow();
            idle = service.busyThreads() == 0 ? idle + 1 : 0;
            needed = hasIncompleteRequests(service) ? PATIENT_SNAPSHOTS : IDLE_SNAPSHOTS;
        }
    }

    private static boolean hasIncompleteRequests(ServiceCounts service) {
        return service.background().stream()
                .anyMatch(row -> row.name().equals(ServiceCounts.INCOMPLETE)
                        && row.cost().instructions() > 0);
    }

    /** Returns false if the program ends first, or the time is up. */
    private boolean awaitFile(Path file, boolean present) throws InterruptedException {
        while (Files.exists(file) != present) {
            if (process.waitFor(POLL_MS, TimeUnit.MILLISECONDS) || System.nanoTime() - deadlineNs > 0) {
                return false;
            }
        }
        return true;
    }
}
