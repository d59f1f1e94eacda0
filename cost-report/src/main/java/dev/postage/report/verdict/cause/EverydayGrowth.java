package dev.postage.report.verdict.cause;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.List;

/** The rules for growth that breaks a wide limit, but says too little about production to block a merge. */
final class EverydayGrowth {
    /** A logger's objects, bytes and writes are not measured, so each of its instructions excuses this many. */
    private static final int MOST_PER_INSTRUCTION = 4;

    static final Rule<GrownRow> LOG_LINES = new Rule<>(
            "log lines",
            "Without `--strict`, growth from a changed method's log lines outside loops, or from the method handles"
                    + " behind a record's methods, is only a notice.",
            it -> it.allowsNotice() && isIncidental(it.row(), it.suite().costs().in(it.row())));

    static final Rule<GrownRow> SET_UP = new Rule<>(
            "set-up",
            "Without `--strict`, a set-up method only gets a notice if it keeps the limits together with its tests.",
            it -> it.allowsNotice()
                    && isSmallBesideTests(it.row(), it.suite().totals().rows()));

    private EverydayGrowth() {}

    /** Whether the row would keep its limits without the new log lines and method handles of its changed methods. */
    private static boolean isIncidental(OwnGrowth row, List<ChangeCost> costs) {
        long added = costs.stream()
                .filter(cost -> costs.stream().noneMatch(cost::isWithin))
                .mapToLong(cost -> cost.inRow().in(InclusiveCost.INCIDENTAL).added())
                .sum();
        double perRun = (double) added / row.test().runsNow();
        return added > 0
                && row.grown().stream().allMatch(check -> {
                    MetricId metric = check.metric();
                    double excused = metric == Metric.INSTRUCTIONS ? perRun : MOST_PER_INSTRUCTION * perRun;
                    return isWork(metric) && row.growth(metric) - excused <= OwnGrowth.allowedGrowth(check);
                });
    }

    /**
     * Whether a row is a set-up method that keeps its limits together with its tests, as after taking over their work.
     */
    private static boolean isSmallBesideTests(OwnGrowth setUp, List<OwnGrowth> rows) {
        List<OwnGrowth> tests =
                rows.stream().filter(row -> setUp.cost().prepares(row.cost())).toList();
        Counts before = tests.stream().map(OwnGrowth::totalBefore).reduce(Counts.ZERO, Counts::plus);
        Counts now = tests.stream().map(row -> row.cost().ownInAllRuns()).reduce(Counts.ZERO, Counts::plus);
        long runs = tests.stream().mapToLong(row -> row.test().runsNow()).sum();
        // the set-up of a class runs less often than its tests
        long setUps = Math.min(runs, setUp.test().runsNow());
        return runs > 0
                && setUp.grown().stream().allMatch(check -> {
                    MetricId metric = check.metric();
                    long earlier = metric.of(before) + Math.round(setUps * setUp.meanBefore(metric));
                    long later = metric.of(now) + Math.round(setUps * OwnGrowth.value(check.actual()));
                    return check.limit().permits(new Amount(earlier, runs), new Amount(later, runs));
                });
    }

    private static boolean isWork(MetricId metric) {
        return metric instanceof Metric
                || metric.type() == MetricType.FILE_WRITES
                || metric.type() == MetricType.FILE_BYTES_WRITTEN
                || metric.type() == MetricType.EXCEPTIONS
                || metric.type() == MetricType.BYTES_PROCESSED;
    }
}
