package dev.postage.report.check;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Measure;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.SuggestedLimits;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the fixed limits of a configuration that a gain has left loose. */
final class TighterLimits {
    private TighterLimits() {}

    /** A line for each limit whose metric has fallen, with the value that {@code init} would give it now. */
    static List<String> of(List<Judged> results, BaselineFile earlier) {
        List<String> lines = new ArrayList<>();
        for (Judged judged : results) {
            Optional<Recorded> before = earlier.scenario(judged.scenario()).entry();
            for (LimitCheck check : before.isPresent() ? judged.checks() : List.<LimitCheck>of()) {
                Limit limit = check.limit();
                if (limit.origin() instanceof Origin.ConfigurationLine place
                        && limit.bound() instanceof Bound.AtMost old
                        && limit.complexity().isEmpty()
                        && isOnlyFor(judged, limit, results)
                        && hasFallen(limit.measure(), before.get(), judged)) {
                    String metric = limit.metric().displayName();
                    tighter(judged, limit, old.value())
                            .ifPresent(value -> lines.add(place.file() + ":" + place.line() + ": " + metric + "<="
                                    + value.toPlainString() + " in place of " + metric + "<="
                                    + old.value().toPlainString()));
                }
            }
        }
        return lines;
    }

    /**
     * Whether a limit applies only to this scenario. A limit that several endpoints or benchmarks share must still suit
     * the others.
     */
    private static boolean isOnlyFor(Judged judged, Limit limit, List<Judged> results) {
        return results.stream()
                .filter(other -> !other.scenario().equals(judged.scenario()))
                .noneMatch(other ->
                        other.checks().stream().anyMatch(check -> check.limit().equals(limit)));
    }

    private static boolean hasFallen(Measure measure, Recorded before, Judged judged) {
        return measure.equals(Measure.steady(measure.id()))
                && judged.cost()
                                .figures()
                                .amount(measure)
                                .compareTo(before.figures().amount(measure))
                        < 0;
    }

    private static Optional<BigDecimal> tighter(Judged judged, Limit limit, BigDecimal old) {
        return SuggestedLimits.of(judged.cost()).stream()
                .filter(start -> start.metric().equals(limit.metric()))
                .map(SuggestedLimits.Start::atMost)
                .filter(value -> value.compareTo(old) < 0)
                .findFirst();
    }
}
