package dev.postage.agent.counts;

import java.nio.file.Path;

/**
 * Asks a running JVM to write its counts file. Create the {@linkplain #file request file}, which may be empty. The agent deletes it once the
 * counts file is in place; {@link ServiceCounts#untilMs()} says when the counters were read.
 */
public enum SnapshotRequest {
    /** The rows only. This is what the agent writes by itself every few seconds. */
    ROWS(".want-rows"),
    /** Also the counts by thread, method and call path, as at exit. */
    ALL(".want-all"),
    /** Also the live memory, which takes several full garbage collections. It needs {@code retained=on}. */
    MEMORY(".want-memory");

    private final String suffix;

    SnapshotRequest(String suffix) {
        this.suffix = suffix;
    }

    /** The request file for a counts file. */
    public Path file(Path counts) {
        return counts.resolveSibling(counts.getFileName() + suffix);
    }
}
