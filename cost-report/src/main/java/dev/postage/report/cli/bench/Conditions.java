package dev.postage.report.cli.bench;

/**
 * What results depend on beside the loops.
 *
 * @param date when measuring began, ISO 8601 in UTC
 * @param machine processors, memory and system
 * @param jdk of the consumer
 * @param broker name and version
 * @param client name and version
 * @param classPathDigest of all the consumer's classes, SHA-256
 * @param commit of the repository, with {@code +} behind it when files were changed; empty outside of one
 * @param roundTripNs from a request for a prefetch count to its answer
 * @param prefetch messages that may be on their way to the consumer
 * @param runSeconds how long each run was to last at least
 */
public record Conditions(
        String date,
        Machine machine,
        String jdk,
        String broker,
        String client,
        String classPathDigest,
        String commit,
        long roundTripNs,
        int prefetch,
        int runSeconds) {

    /**
     * Where it all ran: broker, feeder and consumer together.
     *
     * @param processors the JVM may use
     * @param processor its model, empty where the system does not tell
     * @param memoryBytes of the machine
     * @param system name, version and architecture
     */
    public record Machine(int processors, String processor, long memoryBytes, String system) {}
}
