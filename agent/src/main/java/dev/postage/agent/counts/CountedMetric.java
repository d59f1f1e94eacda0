package dev.postage.agent.counts;

/**
 * A metric that the agent was asked to count in addition to instructions, objects and bytes.
 *
 * @param label the metric exactly as it was requested, such as {@code calls(com.acme.Prices#lookUp)}
 * @param problem empty if the metric was counted; otherwise one or two sentences that tell the user why it was not. The
 *     counts of such a metric are incomplete and must not be reported
 */
public record CountedMetric(String label, String problem) {}
