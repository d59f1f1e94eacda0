package dev.postage.report.verdict.cause;

import static dev.postage.report.runs.NoiseThresholds.CONNECTION_EVENT;
import static dev.postage.report.runs.NoiseThresholds.MIN_WARM_REQUESTS;
import static dev.postage.report.runs.NoiseThresholds.RARE_EVENT_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.SIMILAR_WORK_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.SOCKET_JITTER;
import static dev.postage.report.runs.NoiseThresholds.TEST_ORDER_PERCENT;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.verdict.Allowance;
import dev.postage.report.verdict.Bound;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Origin;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides whether an endpoint, listener or job has really grown. Its mean also moves with timing, and with the requests that tests
 * send. So a broken limit counts only if two of these hold: the requests are the same, the growth is clear, and the changed code
 * visibly does more.
 */
final class RequestNoise {
    private static final String WAITS = MetricType.WAITS.key();

    private final List<JudgedTest> rows;
    private final boolean anyTestEdited;
    private final boolean anyClientEdited;
    private final boolean allTestsRan;

    /** What the first runs of all rows have saved, by metric and by whether the row in question is warm. */
    private final Map<Map.Entry<MetricId, Boolean>, Long> savings = new HashMap<>();

    RequestNoise(Evidence evidence, JudgedSuite suite) {
        SavedSuite baseline = evidence.baseline();
        this.rows = suite.tests();
        this.allTestsRan =
                baseline.absentFrom(suite.cost()).stream().noneMatch(entry -> baseline.kind(entry) == RowKind.TEST);
        List<JudgedTest> newOrEdited = rows.stream()
                .filter(test -> test.cost().row().kind() == RowKind.TEST)
                .filter(test -> !test.comparesOwnCost() || evidence.isEdited(OwnGrowth.of(test)))
                .toList();
        this.anyTestEdited = !newOrEdited.isEmpty();
        this.anyClientEdited = newOrEdited.stream().anyMatch(RequestNoise::mayBeClient);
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
        boolean warm =
                row.runs() >= MIN_WARM_REQUESTS && row.test().compared().later().isPresent();
        boolean everyRequest = (warm || SuiteLimits.isOperation(metric)) && cheapestGrew(row, check);
        boolean sameWork = hasSameCount(row) && !mayBeTiming(row, metric) && !mayHaveInherited(row, metric, warm);
        boolean same = hasSameClients(row) && (sameWork || (warm && everyRequest));
        boolean clear = everyRequest || (sameWork && isStriking(row, metric));
        return heavier ? same || clear : same && clear;
    }

    /** Whether nothing suggests that the row got other requests than in the baseline. */
    boolean hasSameRequests(OwnGrowth row) {
        return hasSameCount(row) && hasSameClients(row);
    }

    private static boolean hasSameCount(OwnGrowth row) {
        return row.test().compared().allRuns().runs() == row.test().runsBefore();
    }

    private boolean hasSameClients(OwnGrowth row) {
        return !(row.test().cost().row().nested() ? anyTestEdited : anyClientEdited);
    }

    private static boolean mayBeClient(JudgedTest test) {
        return Stream.of(
                        MetricType.SOCKET_WRITES,
                        MetricType.HTTP_CALLS,
                        MetricType.HANDOFFS,
                        MetricType.THREADS_STARTED,
                        MetricType.WAITS)
                .anyMatch(metric -> test.cost().allRuns().total().extra(metric.key()) > 0);
    }

    /** More operations, or twice as much of anything else. */
    private static boolean isStriking(OwnGrowth row, MetricId metric) {
        return SuiteLimits.isOperation(metric) || (row.knows(metric) && row.relativeGrowth(metric) >= 1);
    }

    /** Neither timing nor additional requests make the cheapest one more expensive. */
    private static boolean cheapestGrew(OwnGrowth row, LimitCheck check) {
        MetricId metric = check.limit().measure().id();
        long cheapest = row.test()
                .entry(Phase.STEADY)
                .flatMap(SavedSuite.Entry::request)
                .map(request -> metric.of(request.cheapest()))
                .orElse(0L);
        Amount mean = check.before().orElseThrow();
        long missing = row.test().runsBefore() - row.test().cost().allRuns().runs();
        // if requests are missing, assume that they were the cheapest ones
        long excess = missing > 0 ? Math.max(0, mean.difference() - mean.messages() * cheapest) / row.runs() : 0;
        long jitter = usesSockets(row) ? metric.of(SOCKET_JITTER) : 0;
        return !Allowance.of((Bound.Growth) check.limit().bound(), new Amount(cheapest + excess, 1))
                .permits(new Amount(metric.of(row.test().cost().cheapest()) - jitter, 1));
    }

    private static boolean mayBeTiming(OwnGrowth row, MetricId metric) {
        long events = usesSockets(row) ? 1 + row.runs() / RARE_EVENT_DIVISOR : 0;
        return row.growth(metric) * row.runs() <= events * (double) metric.of(CONNECTION_EVENT);
    }

    private static boolean usesSockets(OwnGrowth row) {
        return row.test().cost().allRuns().total().extra(MetricType.SOCKET_WRITES.key()) > 0;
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
}
