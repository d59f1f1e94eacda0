package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.lines.LineChanges;
import dev.postage.report.runs.LineCost;
import java.util.List;
import java.util.Optional;

/** A fall in cost that is large enough to open a report, and to be explained by source lines. */
public final class Gain {
    /** The smallest fall that is a notable gain, as a divisor of the cost. */
    private static final int NOTABLE_DIVISOR = 20;

    private Gain() {}

    /** The first of instructions, objects and bytes that has fallen notably, unless a limit is broken. */
    public static Optional<MetricId> metric(Judged judged) {
        if (judged.comparable().isEmpty() || judged.build().isPresent() || judged.verdict() instanceof Verdict.Breach) {
            return Optional.empty();
        }
        Recorded before = judged.comparable().get();
        List<MetricId> fallen = judged.movement().lower();
        return MetricId.standard().stream()
                .filter(fallen::contains)
                .filter(metric -> isNotable(
                        metric.of(before.figures().steady()),
                        metric.of(judged.cost().figures().steady())))
                .findFirst();
    }

    /** Whether a total has fallen enough. */
    public static boolean isNotable(long before, long now) {
        return now >= 0 && now < before && before - now >= before / NOTABLE_DIVISOR;
    }

    /** The lines that have changed most; empty unless both sides have lines, over as many messages. */
    public static List<LineCost> lines(Recorded before, Cost now) {
        boolean comparable = !before.breakdown().lines().isEmpty()
                && !now.lines().lines().isEmpty()
                && before.figures().messages() == now.figures().messages();
        return comparable
                ? LineChanges.between(before.breakdown().lines(), now.lines().lines())
                : List.of();
    }
}
