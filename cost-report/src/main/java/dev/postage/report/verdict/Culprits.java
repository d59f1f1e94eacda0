package dev.postage.report.verdict;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.LineCost;
import java.util.List;

/**
 * The source lines responsible for a broken limit.
 *
 * @param lines at most five, the most likely cause first
 * @param compared whether their counts are growth since the baseline; otherwise they are whole costs
 * @param incomplete whether most of the growth belongs to no line
 * @param cold whether their counts are those of the start and the first message, and not of the steady cost
 */
public record Culprits(List<LineCost> lines, boolean compared, boolean incomplete, boolean cold) {

    /** No line is known. */
    public static final Culprits NONE = new Culprits(List.of(), false, false);

    public Culprits {
        lines = List.copyOf(lines);
    }

    /** Lines of the steady cost. */
    public Culprits(List<LineCost> lines, boolean compared, boolean incomplete) {
        this(lines, compared, incomplete, false);
    }

    /** Whether the lines of the steady cost could explain the verdict. */
    public static boolean mayExplain(Judged judged) {
        return !brokenMetrics(judged, false).isEmpty();
    }

    /** The metrics whose limits on the cold start are broken, the worst first. */
    public static List<MetricId> brokenAtStartup(Judged judged) {
        return brokenMetrics(judged, true);
    }

    /** The culprits of a breach whose cost was measured by line; otherwise {@link #NONE}. */
    public static Culprits of(Judged judged) {
        return mayExplain(judged)
                ? new CulpritSearch(judged, brokenMetrics(judged, false)).culprits()
                : atStartup(judged, brokenAtStartup(judged));
    }

    /** The lines responsible for these metrics of the cold start; {@link #NONE} if they were not measured. */
    public static Culprits atStartup(Judged judged, List<MetricId> metrics) {
        return metrics.isEmpty() ? NONE : new CulpritSearch(judged, metrics).inColdStart();
    }

    private static List<MetricId> brokenMetrics(Judged judged, boolean cold) {
        List<LimitCheck> broken = judged.verdict() instanceof Verdict.Breach breach ? breach.broken() : List.of();
        return Severity.ranked(broken).stream()
                .map(check -> check.limit().measure())
                .filter(measure -> (measure.phase() == Phase.COLD) == cold)
                .map(Measure::id)
                .filter(metric ->
                        metric.type().belongsToMethods() || metric.type().isRetained())
                .distinct()
                .toList();
    }
}
