package dev.postage.report.measure.runner;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.RunningService;
import dev.postage.report.runs.HandledRequests;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Waits until a service has done the work that its load caused, because listeners and asynchronous steps lag behind the responses.
 * It counts the agent's answers rather than seconds, so it waits longer on a busy machine. Not thread-safe.
 */
final class IdleWait {

    private static final long POLL_MS = 100;

    /** How many snapshots in a row must be the same. */
    private static final int QUIET_POLLS = 2;

    /** The same if more work is likely to come: five to ten seconds, which is enough for a consumer to join its group. */
    private static final int PATIENT_POLLS = 40;

    /** A consumer without a row is taken to be at work if the background runs this many instructions between two snapshots. */
    private static final long BUSY_INSTRUCTIONS = 1_000_000;

    private final RunningService service;
    private final Path counts;
    private final Consumer<String> warnings;
    private Map<String, HandledRequests> before = Map.of();

    /** False if the background never comes to rest, as with a thread that spins. */
    private boolean backgroundRests = true;

    IdleWait(RunningService service, Path counts, Consumer<String> warnings) {
        this.service = service;
        this.counts = counts;
        this.warnings = warnings;
    }

    /**
     * To be called after each run of the load, with its <code>{n}</code>.
     *
     * @throws LaunchException if the service never comes to rest, or if a load of several requests has reached no endpoint
     */
    void await(long n) throws LaunchException, InterruptedException {
        long startNs = System.nanoTime();
        Map<String, HandledRequests> rows = before;
        boolean busy = false;
        long background = 0;
        boolean draining = false;
        for (int quiet = 0; quiet < (busy || draining || expectsMore(rows, n) ? PATIENT_POLLS : QUIET_POLLS); ) {
            Thread.sleep(POLL_MS);
            RawCounts snapshot = service.snapshot(counts, SnapshotRequest.ROWS);
            Map<String, HandledRequests> now = HandledRequests.in(snapshot);
            quiet = now.equals(rows) ? quiet + 1 : 0;
            if (quiet == 0 && service.isOverdue(startNs)) {
                throw service.failure(
                        "the service kept handling requests after the load had ended. Stop its other clients and empty its queues, or raise the time limit");
            }
            busy = snapshot.service().filter(state -> state.busyThreads() > 0).isPresent();
            draining = backgroundRests && background(snapshot) - background > BUSY_INSTRUCTIONS;
            background = background(snapshot);
            rows = now;
        }
        if (draining && n > 1) {
            warnings.accept(
                    "background threads were still busy long after the load had ended, so some of their work may be missing");
        }
        backgroundRests &= !draining || n > 1;
        finish(rows, n, busy);
    }

    private static long background(RawCounts snapshot) {
        return snapshot.service().stream()
                .flatMap(state -> state.background().stream())
                .mapToLong(group -> group.cost().instructions())
                .sum();
    }

    private boolean expectsMore(Map<String, HandledRequests> rows, long n) {
        return n > 1
                && (rows.equals(before)
                        || rows.entrySet().stream()
                                .anyMatch(row -> row.getValue().listener()
                                        && row.getValue().requests()
                                                        - before.getOrDefault(row.getKey(), HandledRequests.NONE)
                                                                .requests()
                                                < n));
    }

    private void finish(Map<String, HandledRequests> rows, long n, boolean busy) throws LaunchException {
        if (n > 1 && rows.equals(before)) {
            throw service.failure(
                    "the load reached no endpoint or listener. Check the address that it uses. If Postage does not know the service's framework, name the handler with --delivery ('delivery' in postage.yaml)");
        }
        if (busy) {
            warnings.accept(
                    "a request or job was still running long after the load had ended, so its work may be missing");
        }
        before = rows;
    }
}
