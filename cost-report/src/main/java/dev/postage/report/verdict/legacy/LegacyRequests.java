package dev.postage.report.verdict.legacy;

import static dev.postage.report.verdict.legacy.LegacyThresholds.CONNECTION_EVENT;
import static dev.postage.report.verdict.legacy.LegacyThresholds.MIN_WARM_REQUESTS;
import static dev.postage.report.verdict.legacy.LegacyThresholds.RARE_EVENT_DIVISOR;
import static dev.postage.report.verdict.legacy.LegacyThresholds.SOCKET_JITTER;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.List;

/** What the retired rules ask about requests. Today's rules have a copy of their own, which is free to change. */
final class LegacyRequests {
    private static final List<MetricType> OF_CLIENTS = List.of(
            MetricType.SOCKET_WRITES,
            MetricType.HTTP_CALLS,
            MetricType.HANDOFFS,
            MetricType.THREADS_STARTED,
            MetricType.WAITS);

    private final List<Counts> otherTests;

    LegacyRequests(SuiteChanges changes, List<JudgedTest> rows) {
        this.otherTests = rows.stream()
                .filter(test -> test.cost().row().kind() == RowKind.TEST)
                .filter(test -> !test.comparesOwnCost() || changes.isEdited(OwnGrowth.of(test)))
                .map(test -> test.cost().withScaffolding().allRuns().total())
                .toList();
    }

    /** Whether no test that could send its requests is new or edited. */
    boolean hasSameClients(OwnGrowth row) {
        return otherTests.stream()
                .noneMatch(test -> row.test().cost().row().nested()
                        || OF_CLIENTS.stream().anyMatch(metric -> test.extra(metric.key()) > 0));
    }

    static boolean hasSameCount(OwnGrowth row) {
        return row.test().compared().allRuns().runs() == row.test().runsBefore();
    }

    /** Whether even its cheapest request breaks a limit. */
    static boolean cheapestGrew(OwnGrowth row, LimitCheck check) {
        JudgedTest test = row.test();
        MetricId metric = check.limit().measure().id();
        long cheapest = test.entry(Phase.STEADY)
                .flatMap(SavedSuite.Entry::request)
                .map(request -> metric.of(request.cheapest()))
                .orElse(0L);
        Amount mean = check.before().orElseThrow();
        long missing = test.runsBefore() - test.cost().allRuns().runs();
        // if requests are missing, assume that they were the cheapest ones
        long excess = missing > 0 ? Math.max(0, mean.difference() - mean.messages() * cheapest) / row.runs() : 0;
        long jitter = usesSockets(row) ? metric.of(SOCKET_JITTER) : 0;
        return row.isRequest()
                && (isWarm(row) || SuiteLimits.isOperation(metric))
                && !Allowance.of((Bound.Growth) check.limit().bound(), new Amount(cheapest + excess, 1))
                        .permits(new Amount(metric.of(test.cost().cheapest()) - jitter, 1));
    }

    /** Whether it got enough later requests for the cheapest one to have found the caches filled. */
    static boolean isWarm(OwnGrowth row) {
        return row.runs() >= MIN_WARM_REQUESTS && row.test().compared().later().isPresent();
    }

    /** Whether a few rare events on its connections can cost as much as it has grown. */
    static boolean mayBeTiming(OwnGrowth row, MetricId metric) {
        long events = usesSockets(row) ? 1 + row.runs() / RARE_EVENT_DIVISOR : 0;
        return row.growth(metric) * row.runs() <= events * (double) metric.of(CONNECTION_EVENT);
    }

    private static boolean usesSockets(OwnGrowth row) {
        return row.test().cost().allRuns().total().extra(MetricType.SOCKET_WRITES.key()) > 0;
    }
}
