package dev.postage.report.verdict.legacy;

import static dev.postage.report.verdict.legacy.LegacyThresholds.SIMILAR_WORK_FACTOR;
import static dev.postage.report.verdict.legacy.LegacyThresholds.TEST_ORDER_PERCENT;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.change.OwnGrowth;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether an endpoint, listener or job has really grown. Its mean also moves with timing, and with the requests that tests
 * send. So a broken limit counts only if two of these hold: the requests are the same, the growth is clear, and the changed code
 * visibly does more.
 */
final class RequestNoise {
    private static final String WAITS = MetricType.WAITS.key();

    private final List<JudgedTest> rows;
    private final LegacyRequests requests;
    private final boolean allTestsRan;

    /** What the first runs of all rows have saved, by metric and by whether the row in question is warm. */
    private final Map<Map.Entry<MetricId, Boolean>, Long> savings = new HashMap<>();

    RequestNoise(Evidence evidence, JudgedSuite suite) {
        SavedSuite baseline = evidence.baseline();
        this.rows = suite.tests();
        this.allTestsRan =
                baseline.absentFrom(suite.cost()).stream().noneMatch(entry -> baseline.kind(entry) == RowKind.TEST);
        this.requests = new LegacyRequests(evidence.changes(), rows);
    }

    /** @param heavier whether the suspected code visibly does more than before */
    boolean confirms(OwnGrowth row, boolean heavier) {
        return row.grown().stream().anyMatch(check -> confirms(row, check, heavier));
    }

    /** For a change that the row was not seen to run. */
    boolean confirmsIndirect(OwnGrowth row) {
        return row.grown().stream()
                .anyMatch(check -> isStriking(row, check.limit().measure().id()) && confirms(row, check, false));
    }

    private boolean confirms(OwnGrowth row, LimitCheck check, boolean heavier) {
        MetricId metric = check.limit().measure().id();
        if (!(check.limit().origin() instanceof Origin.BuiltIn)) {
            return true;
        }
        boolean warm = LegacyRequests.isWarm(row);
        boolean everyRequest = LegacyRequests.cheapestGrew(row, check);
        boolean sameWork = LegacyRequests.hasSameCount(row)
                && !LegacyRequests.mayBeTiming(row, metric)
                && !mayHaveInherited(row, metric, warm);
        boolean same = requests.hasSameClients(row) && (sameWork || (warm && everyRequest));
        boolean clear = everyRequest || (sameWork && isStriking(row, metric));
        return heavier ? same || clear : same && clear;
    }

    /** More operations, or twice as much of anything else. */
    private static boolean isStriking(OwnGrowth row, MetricId metric) {
        return SuiteLimits.isOperation(metric) || (row.knows(metric) && row.relativeGrowth(metric) >= 1);
    }

    /** Whichever request comes first fills the caches, so in another order, or without some tests, that work moves. */
    private boolean mayHaveInherited(OwnGrowth row, MetricId metric, boolean warm) {
        if (!allTestsRan && !warm) {
            return true;
        }
        long saved = savings.computeIfAbsent(Map.entry(metric, warm), any -> savingOfFirstRuns(metric, warm));
        return SIMILAR_WORK_FACTOR * (double) saved >= row.growth(metric) * row.runs();
    }

    private long savingOfFirstRuns(MetricId metric, boolean warm) {
        return rows.stream()
                .filter(other -> !other.cost().isHandler())
                // the cost of a test that polls falls by chance
                .filter(other -> other.cost().row().isRequest()
                        || (!warm && other.cost().first().total().extra(WAITS) == 0))
                .mapToLong(other -> savingOfFirstRun(other, metric))
                .sum();
    }

    private static long savingOfFirstRun(JudgedTest row, MetricId metric) {
        long before = row.firstBefore()
                .flatMap(entry -> entry.details()
                        .map(details -> metric.of(entry.costs().figures().steady()) - metric.of(details.oneTime())))
                .orElse(0L);
        long now = metric.of(row.cost().first().total())
                - row.cost()
                        .details()
                        .map(details -> metric.of(details.firstOneTime()))
                        .orElse(0L);
        return row.cost().first().runs() > 0 && before - now > before / 100 * TEST_ORDER_PERCENT ? before - now : 0;
    }

    boolean hasSameRequests(OwnGrowth row) {
        return LegacyRequests.hasSameCount(row) && requests.hasSameClients(row);
    }
}
