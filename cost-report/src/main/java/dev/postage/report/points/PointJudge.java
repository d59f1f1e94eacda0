package dev.postage.report.points;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.ScopedLimit;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Holds limits against delivery points. An absolute limit is one on each run. Growth is that of a run in the middle, and first
 * runs are compared with first runs alone.
 */
public final class PointJudge {
    /** For a delivery point that ran once in each JVM: which test loads a class hangs on the others. */
    private static final List<Limit> FOR_FIRST_RUNS = List.of(growth(Metric.INSTRUCTIONS), growth(Metric.BLOCKS));

    private final List<ScopedLimit> limits;
    private final Optional<PointReport.Compared> baseline;

    /**
     * @param limits those of the command line, none on whole runs
     * @param baseline what to compare with, if that was asked for
     */
    public PointJudge(List<ScopedLimit> limits, Optional<PointReport.Compared> baseline) {
        this.limits = List.copyOf(limits);
        this.baseline = baseline;
    }

    private static Limit growth(Metric metric) {
        Bound bound = new Bound.Growth(BigDecimal.valueOf(5), BigDecimal.ZERO);
        return new Limit(new Measure(Phase.STEADY, metric), bound, new Origin.BuiltIn());
    }

    /** Every limit that applies, held against every delivery point. */
    public List<PointCheck> checks(CountedPoints counted) {
        List<PointCheck> checks = new ArrayList<>();
        for (PointCost point : counted.points()) {
            for (Limit limit : limits(point)) {
                checks.add(check(point, limit));
            }
        }
        return checks;
    }

    /** Those of the command line, and what is built in for growth that none of them is on. */
    private List<Limit> limits(PointCost point) {
        List<Limit> given = limits.stream()
                .filter(scoped -> !scoped.fitsNone(point.names()))
                .map(ScopedLimit::limit)
                .toList();
        List<Limit> applied = new ArrayList<>(given);
        if (baseline.isPresent()) {
            List<Limit> builtIn = point.later().none() ? FOR_FIRST_RUNS : Limit.builtIn();
            builtIn.stream()
                    .filter(limit -> given.stream()
                            .noneMatch(other ->
                                    other.needsBaseline() && other.measure().equals(limit.measure())))
                    .forEach(applied::add);
        }
        return applied;
    }

    private PointCheck check(PointCost point, Limit limit) {
        Metric metric = limit.measure().metric();
        boolean first = limit.measure().phase() == Phase.COLD;
        RunCosts runs = first ? point.first() : point.usual();
        if (limit.bound() instanceof Bound.AtMost atMost) {
            Amount dearest = new Amount(metric.of(runs.highest()), 1);
            return judged(point, limit, dearest, Optional.empty(), Allowance.of(atMost));
        }
        Amount now = runs.each(metric);
        Optional<Amount> before = baseline.filter(PointReport.Compared::comparable)
                .flatMap(compared -> compared.recorded()
                        .before(point, !first && !point.later().none(), metric));
        return before.map(value -> judged(point, limit, now, before, Allowance.of((Bound.Growth) limit.bound(), value)))
                .orElseGet(
                        () -> new PointCheck(point, limit, now, Optional.empty(), Optional.empty(), Outcome.UNCHECKED));
    }

    private static PointCheck judged(
            PointCost point, Limit limit, Amount actual, Optional<Amount> before, Allowance allowed) {
        Outcome outcome = allowed.permits(actual) ? Outcome.HELD : Outcome.BROKEN;
        return new PointCheck(point, limit, actual, before, Optional.of(allowed), outcome);
    }
}
