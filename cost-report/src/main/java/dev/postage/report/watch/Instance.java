package dev.postage.report.watch;

import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.launch.LiveCountsFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One JVM of a service, known by its counts file. It may have ended, or may not have written that file yet. */
record Instance(Path path) {
    static final String ENDING = ".counts";

    /** The suffix of the marker that a JVM keeps next to its counts file until it exits normally. */
    static final String OWNER = ".owner";

    private static final Pattern OWNER_TEXT = Pattern.compile("(\\d{1,18}) (\\d{1,18})");
    private static final long START_TOLERANCE_MS = 10_000;
    private static final long POLL_MS = 50;

    /** How long a JVM may take to show that it is running; a little more than the agent's default interval. */
    private static final Duration SHORT_WAIT = Duration.ofSeconds(6);

    /** How long a JVM that is known to be running may take to write its rows. */
    private static final Duration ROWS_WAIT = Duration.ofMinutes(1);

    /**
     * How long a running JVM may take to write a detailed snapshot. A million call paths take minutes on a busy
     * machine.
     */
    private static final Duration DETAILS_WAIT = Duration.ofMinutes(10);

    private record Owner(long pid, long startMs) {}

    LiveCountsFile file() {
        return new LiveCountsFile(path);
    }

    /** Whether its JVM is running or was killed. */
    boolean isClaimed() {
        return Files.exists(Path.of(path + OWNER));
    }

    /** Whether its JVM is among this machine's processes. If not, it may still be running in a container or elsewhere. */
    boolean runsHere() {
        return owner().flatMap(owner -> ProcessHandle.of(owner.pid())
                        .flatMap(process -> process.info().startInstant())
                        .filter(start -> Math.abs(start.toEpochMilli() - owner.startMs()) < START_TOLERANCE_MS))
                .isPresent();
    }

    private Optional<Owner> owner() {
        try {
            Matcher text = OWNER_TEXT.matcher(Files.readString(Path.of(path + OWNER)));
            return text.matches()
                    ? Optional.of(new Owner(Long.parseLong(text.group(1)), Long.parseLong(text.group(2))))
                    : Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    boolean canBeAsked() {
        return Files.isWritable(path.getParent());
    }

    /** What it last wrote; empty if it has handled no request. */
    Optional<RawCounts> latest() throws IOException {
        return Files.exists(path) ? Optional.of(file().read()).filter(this::isCurrent) : Optional.empty();
    }

    /**
     * Whether the counts are from the current JVM. A restarted JVM does not replace the file of its predecessor until
     * it has handled a request.
     */
    boolean isCurrent(RawCounts counts) {
        long startMs = owner().map(Owner::startMs).orElse(0L);
        return counts.service().filter(service -> service.untilMs() >= startMs).isPresent();
    }

    /**
     * A new snapshot, or the last one if the JVM is gone; empty if it has handled no request.
     *
     * @throws IOException if the file is damaged, or a JVM that is known to be running does not answer
     */
    Optional<RawCounts> fresh(SnapshotRequest request, Consumer<String> notes)
            throws IOException, InterruptedException {
        if (isClaimed() && !canBeAsked() && awaitPeriodicSnapshot()) {
            if (request != SnapshotRequest.ROWS) {
                notes.accept("the folder of " + path
                        + " is read-only, so this is a periodic snapshot, which has no call paths");
            }
            return latest();
        }
        if (isClaimed() && canBeAsked() && ((runsHere() && latest().isPresent()) || refresh(SHORT_WAIT))) {
            return requested(request);
        }
        Optional<RawCounts> last = latest();
        last.flatMap(RawCounts::service)
                .filter(_ -> isClaimed())
                .ifPresent(service -> notes.accept(
                        "the JVM of " + path + " does not answer and may have been killed. Using its snapshot of "
                                + Instant.ofEpochSecond(service.untilMs() / 1_000)));
        return last;
    }

    private Optional<RawCounts> requested(SnapshotRequest request) throws IOException, InterruptedException {
        Duration timeout = request == SnapshotRequest.ROWS ? ROWS_WAIT : DETAILS_WAIT;
        BooleanSupplier running = runsHere() ? this::runsHere : this::isClaimed;
        try {
            return Optional.of(file().snapshot(request, timeout, running)).filter(this::isCurrent);
        } catch (IOException e) {
            if (isClaimed()) {
                throw e;
            }
            // it has just exited, and written its final counts
            return latest();
        }
    }

    /** Asks it to write its rows, and returns whether it has done so in time. */
    boolean refresh(Duration timeout) throws InterruptedException {
        try {
            file().snapshot(SnapshotRequest.ROWS, timeout, this::isClaimed);
            return true;
        } catch (IOException _) {
            return false;
        }
    }

    private boolean awaitPeriodicSnapshot() throws IOException, InterruptedException {
        Optional<String> before = file().version();
        for (long waitedMs = 0; waitedMs < SHORT_WAIT.toMillis(); waitedMs += POLL_MS) {
            Thread.sleep(POLL_MS);
            if (!file().version().equals(before)) {
                return true;
            }
        }
        return false;
    }
}
