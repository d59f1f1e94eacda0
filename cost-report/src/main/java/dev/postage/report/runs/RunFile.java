package dev.postage.report.runs;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.RawCounts;
import java.io.IOException;
import java.nio.file.Path;
import java.security.CodeSource;

/** Reads the counts file that the agent writes when a measured JVM exits. */
public final class RunFile {
    private RunFile() {}

    /**
     * Reads a run.
     *
     * @param file what the agent wrote
     * @param deliveries asked for, at least 1
     * @param filter the threads that do the work
     * @param hasDeliveryPoint whether the agent was told where deliveries are handled
     * @throws IOException if the file is missing, damaged, or cannot be read
     * @throws RunException if its counts must not be used
     */
    public static Run read(Path file, long deliveries, ThreadFilter filter, boolean hasDeliveryPoint)
            throws IOException, RunException {
        RawCounts raw = CountsReader.read(file);
        return hasDeliveryPoint ? Run.withDeliveryPoint(deliveries, raw, filter) : Run.whole(deliveries, raw, filter);
    }

    /** The location of the agent's code. It contains the counts reader, so both support the same file versions. */
    public static CodeSource agent() {
        return CountsReader.class.getProtectionDomain().getCodeSource();
    }
}
