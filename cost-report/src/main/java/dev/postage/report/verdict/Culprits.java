package dev.postage.report.verdict;

import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.lines.LineCost;
import java.util.List;

/**
 * The source lines behind a broken limit.
 *
 * @param lines at most five, the most likely cause first
 * @param compared whether their counts are growth since the baseline; otherwise they are whole costs
 * @param incomplete whether most of the growth belongs to no line
 */
public record Culprits(List<LineCost> lines, boolean compared, boolean incomplete) {
    /** No line is known. */
    public static final Culprits NONE = new Culprits(List.of(), false, false);

    public Culprits {
        lines = List.copyOf(lines);
    }

    /** Whether lines could explain the verdict. They say nothing about the startup. */
    public static boolean mayExplain(Judged judged) {
        return !brokenMetrics(judged).isEmpty();
    }

    /** The culprits of a breach whose cost was measured by line; otherwise {@link #NONE}. */
    public static Culprits of(Judged judged) {
        return mayExplain(judged) && !judged.cost().lines().lines().isEmpty()
                ? new CulpritSearch(judged, brokenMetrics(judged)).culprits()
                : NONE;
    }

    private static List<MetricId> brokenMetrics(Judged judged) {
        List<LimitCheck> broken = judged.verdict() instanceof Verdict.Breach breach ? breach.broken() : List.of();
        return broken.stream()
                .map(check -> check.limit().measure())
                .filter(measure -> measure.phase() != Phase.COLD)
                .map(Measure::id)
                .distinct()
                .toList();
    }
}
