package dev.postage.report.verdict.accept;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.List;
import java.util.Optional;

/**
 * A broken limit on growth, which commit messages can accept.
 *
 * @param row the name of the test, endpoint or scenario
 * @param causes the names of the changes that have a part in it; empty if none is known
 */
public record Excess(String row, List<String> causes, MetricId metric, LimitCheck check) {

    public Excess(String row, List<String> causes, LimitCheck check) {
        this(row, causes, check.limit().measure().id(), check);
    }

    /** Describes growth outside the rows of a suite. */
    public static Excess of(LargeGrowth growth) {
        // This work is as noisy as a scenario's background, whatever the metric
        Limit limit = Limit.defaultsFor(List.of(BackgroundCost.METRIC)).getFirst();
        return new Excess(
                "background threads",
                growth.site()
                        .map(site -> List.of(AcceptLine.nameOf(site.className(), site.method())))
                        .orElse(List.of()),
                growth.metric(),
                new LimitCheck(limit, growth.now(), Optional.of(growth.before()), Optional.empty(), Outcome.BROKEN));
    }

    /** The methods whose lines would break the limit on their own, or else the method of the first line. */
    public static List<String> causes(Culprits culprits, LimitCheck check) {
        List<LineCost> lines = culprits.compared() && !culprits.incomplete() ? culprits.lines() : List.of();
        List<LineCost> large = lines.stream()
                .filter(line -> breaksAlone(growthOfMethod(line, lines), check))
                .toList();
        return (large.isEmpty() ? lines.stream().limit(1) : large.stream())
                .map(line -> AcceptLine.nameOf(line.className(), Optional.of(line.method())))
                .toList();
    }

    private static Counts growthOfMethod(LineCost line, List<LineCost> all) {
        return all.stream()
                .filter(other -> other.className().equals(line.className())
                        && other.method().equals(line.method()))
                .map(LineCost::counts)
                .reduce(Counts.ZERO, Counts::plus);
    }

    private static boolean breaksAlone(Counts growth, LimitCheck check) {
        Amount before = check.before().orElseThrow();
        long total = before.difference() + check.limit().measure().id().of(growth);
        return check.allowed()
                .filter(allowed -> !allowed.permits(new Amount(total, before.messages())))
                .isPresent();
    }
}
