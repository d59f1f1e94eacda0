package dev.postage.agent.counts;

/**
 * A metric that the agent was asked to count in addition to instructions, objects and bytes.
 *
 * @param label the metric exactly as it was requested, such as {@code calls(com.acme.Prices#lookUp)}
 * @param problem empty if the metric was counted; otherwise one or two sentences that tell the user why it was not. The
 *     counts of such a metric are incomplete and must not be reported
 */
public record CountedMetric(String label, String problem) {
    /** How the problem starts if the metric names a class that the JVM does not have. Part of the file format. */
    public static final String NO_SUCH_CLASS = "The program has no class ";

    /** Whether the JVM lacks the class that the metric names. If another JVM has it, zero is this one's true count. */
    public boolean lacksClass() {
        return problem.startsWith(NO_SUCH_CLASS);
    }
}
