package dev.postage.report.cost.suite;

import dev.postage.agent.counts.ReadPath;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The call paths on which a suite's main code used a database or a server.
 *
 * @param complete false if a JVM had more than it could record
 */
public record SuiteReads(List<ReadPath> paths, boolean complete) {
    public static final SuiteReads NONE = new SuiteReads(List.of(), true);

    /** The reads of one JVM. */
    public static SuiteReads in(Map<String, String> fingerprint) {
        return new SuiteReads(
                ReadPath.in(fingerprint),
                !fingerprint.getOrDefault(ReadPath.ENTRY, "").endsWith(ReadPath.INCOMPLETE));
    }

    public SuiteReads plus(SuiteReads other) {
        return new SuiteReads(
                Stream.concat(paths.stream(), other.paths.stream()).distinct().toList(), complete && other.complete);
    }
}
