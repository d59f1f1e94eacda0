package dev.postage.report.bench;

import com.fasterxml.jackson.annotation.JsonUnwrapped;

/**
 * The environment and settings that throughput was measured with.
 *
 * @param date when measuring began, ISO 8601 in UTC
 * @param machine processors, memory and system
 * @param roundTripNs how long the broker takes to confirm a prefetch count
 * @param prefetch how many unacknowledged messages the consumer may have
 * @param runSeconds the minimum duration of a run
 */
public record Conditions(
        String date,
        Machine machine,
        @JsonUnwrapped Software software,
        long roundTripNs,
        int prefetch,
        int runSeconds) {

    /**
     * The machine that ran the broker, the feeder and the consumer.
     *
     * @param processors how many the JVM may use
     * @param processor the processor model; empty if it is unknown
     * @param memoryBytes the machine's memory
     * @param system name, version and architecture
     */
    public record Machine(int processors, String processor, long memoryBytes, String system) {}

    /**
     * The programs that were measured.
     *
     * @param jdk the consumer's JDK
     * @param broker name and version
     * @param client name and version
     * @param classPathDigest the SHA-256 of all the consumer's classes
     * @param commit the current commit, followed by {@code +} if it has uncommitted changes; empty outside a repository
     */
    public record Software(String jdk, String broker, String client, String classPathDigest, String commit) {}
}
