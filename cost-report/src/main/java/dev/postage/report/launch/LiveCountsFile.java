package dev.postage.report.launch;

import dev.postage.agent.counts.CountsFormatException;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.report.files.TextFile;
import dev.postage.report.launch.process.TimeLimit;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * The counts file of a JVM that may still be running. Several processes may ask it for snapshots at once. No clocks are compared, so the
 * JVM may be on another machine that shares the folder.
 */
public record LiveCountsFile(Path path) {
    private static final long POLL_MS = 10;
    private static final int ATTEMPTS = 5;

    /**
     * Asks the JVM for a snapshot and waits for it. The counters are read after this call has begun.
     *
     * @param timeout for each answer; the request is repeated if another snapshot replaces the answer
     * @param running whether the JVM may still answer
     * @throws IOException if the folder is read-only, or the JVM ends, does not answer in time or cannot write the file
     */
    public RawCounts snapshot(SnapshotRequest request, Duration timeout, BooleanSupplier running)
            throws IOException, InterruptedException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Optional<String> before = version();
            ask(request.file(path), timeout, running);
            if (!version().equals(before)) {
                RawCounts counts = read();
                if (answers(counts, request)) {
                    return counts;
                }
            }
        }
        throw new IOException("the JVM did not write the requested snapshot to " + path
                + ". Look for a message from the agent in its output");
    }

    private void ask(Path request, Duration timeout, BooleanSupplier running) throws IOException, InterruptedException {
        long startNs = System.nanoTime();
        // the answer to someone else's request may hold counters that were read before this call
        while (!create(request)) {
            pause(startNs, timeout, running);
        }
        try {
            while (Files.exists(request)) {
                pause(startNs, timeout, running);
            }
        } catch (IOException | InterruptedException e) {
            Files.deleteIfExists(request);
            throw e;
        }
    }

    private boolean create(Path request) throws IOException {
        try {
            Files.createFile(request);
            return true;
        } catch (FileAlreadyExistsException _) {
            return false;
        } catch (FileSystemException e) {
            throw new IOException(
                    "cannot ask for a snapshot of " + path
                            + ", because its folder is not writable. Run Postage as the service's user",
                    e);
        }
    }

    private void pause(long startNs, Duration timeout, BooleanSupplier running)
            throws IOException, InterruptedException {
        if (!running.getAsBoolean()) {
            throw new IOException("the JVM ended before it wrote a snapshot to " + path);
        }
        if (System.nanoTime() - startNs > timeout.toNanos()) {
            throw new IOException("the JVM that writes " + path + " did not answer within " + TimeLimit.seconds(timeout)
                    + ". Check that it is still running");
        }
        Thread.sleep(POLL_MS);
    }

    private static boolean answers(RawCounts counts, SnapshotRequest request) {
        return switch (request) {
            case ROWS -> true;
            case ALL -> !counts.methods().isEmpty();
            case MEMORY ->
                counts.live().isPresent()
                        || counts.metrics().stream()
                                .anyMatch(metric -> metric.label().startsWith("retained.")
                                        && !metric.problem().isEmpty());
        };
    }

    /** A text that changes whenever the file is replaced; empty if there is no file. */
    public Optional<String> version() throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(path, BasicFileAttributes.class);
            return Optional.of(file.fileKey() + " " + file.lastModifiedTime() + " " + file.size());
        } catch (NoSuchFileException _) {
            return Optional.empty();
        }
    }

    /**
     * Reads the latest snapshot without asking for a new one.
     *
     * @throws IOException if the file is missing or damaged
     */
    public RawCounts read() throws IOException {
        while (true) {
            Optional<String> before = version();
            try {
                return CountsReader.read(path);
            } catch (OutOfMemoryError e) {
                throw TextFile.tooLargeForHeap(path, e);
            } catch (CountsFormatException e) {
                // a file that is replaced just as it is opened looks truncated
                if (version().equals(before)) {
                    throw new IOException(path + ": " + e.getMessage(), e);
                }
            }
        }
    }
}
