package dev.postage.report.verdict.platform;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import java.util.List;
import java.util.Optional;

/**
 * How a baseline from another platform was compared.
 *
 * @param origin the baseline's platform, for people
 * @param missingMetrics the metrics that a baseline from this platform would limit, but that this one lacks
 * @param added for a scenario, what was added to the baseline's steady cost, over all messages; may be negative
 * @param excused the rows of a suite that keep a limit only because the baseline was adjusted
 * @param unclear the rows of a suite that fail or pass, depending on the platform's share in the cost of changed code
 */
public record PlatformEffect(
        String origin,
        List<MetricId> missingMetrics,
        Optional<Counts> added,
        List<String> excused,
        List<String> unclear) {}
