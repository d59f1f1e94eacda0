package dev.postage.report.verdict.cause;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.change.OwnGrowth;
import dev.postage.report.verdict.change.SuiteChanges;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether an endpoint, listener or job got the same requests as at the base, and how much noise can add to
 * their cost.
 */
final class RequestMix {
    /** With fewer later requests than this, even the cheapest one may still have been filling caches. */
    private static final int MIN_WARM_REQUESTS = 3;

    /**
     * What a rare event on a connection may add to one request. Observed: ten messages with one SQL statement each cost
     * up to 30,000 instructions, 40 objects and 1,900 bytes more in one JVM than in another.
     */
    static final Counts CONNECTION_EVENT = new Counts(60_000, 100, 5_000);

    /** How far timing may move even the cheapest request that uses a socket. Observed: 600 instructions. */
    private static final Counts SOCKET_JITTER = new Counts(2_000, 0, 0);

    private final List<JudgedTest> newOrEdited;

    RequestMix(SuiteChanges changes, List<JudgedTest> rows) {
        this.newOrEdited = rows.stream()
                .filter(test -> test.isTest())
                .filter(test -> !test.comparesOwnCost() || changes.isEdited(OwnGrowth.of(test)))
                .toList();
    }

    /** Whether a set-up method may have had other tests to clean up after. */
    boolean followsOtherTests(OwnGrowth row) {
        return !newOrEdited.isEmpty() || !hasSameCount(row);
    }

    /** Whether the row may have got other requests, and its cheapest one is within the limits. */
    boolean mayExplain(OwnGrowth row) {
        return row.isRequest()
                && (!hasSameCount(row) || clientsOf(row).findAny().isPresent())
                && row.grown().stream().noneMatch(check -> cheapestGrew(row, check));
    }

    private static boolean hasSameCount(OwnGrowth row) {
        return row.test().compared().allRuns().runs() == row.test().runsBefore();
    }

    /** Whether a test that could send its requests has another version at the base. */
    boolean hasEditedClients(OwnGrowth row) {
        return clientsOf(row).anyMatch(test -> test.runsBefore() > 0);
    }

    private Stream<JudgedTest> clientsOf(OwnGrowth row) {
        return newOrEdited.stream().filter(test -> row.cost().row().nested() || mayBeClient(test));
    }

    private static boolean mayBeClient(JudgedTest test) {
        Counts total = test.cost().withScaffolding().allRuns().total();
        return Stream.of(
                        MetricType.SOCKET_WRITES,
                        MetricType.HTTP_CALLS,
                        MetricType.HANDOFFS,
                        MetricType.THREADS_STARTED,
                        MetricType.WAITS)
                .anyMatch(metric -> total.extra(metric.key()) > 0);
    }

    /** Whichever request comes first fills the caches, so the growth must show in all requests together. */
    static boolean isNoise(OwnGrowth row) {
        Counts growth = row.cost().ownInAllRuns().minus(row.totalBefore());
        return row.isRequest()
                && row.grown().stream().noneMatch(check -> {
                    MetricId metric = check.metric();
                    return cheapestGrew(row, check)
                            || (Shares.accountsFor((double) metric.of(growth), row.totalGrowth(check))
                                    && (SuiteLimits.isOperation(metric) || !mayBeTiming(row, metric)));
                });
    }

    /** Whether even its cheapest request breaks a limit. Neither timing nor further requests can cause that. */
    static boolean cheapestGrew(OwnGrowth row, LimitCheck check) {
        JudgedTest test = row.test();
        MetricId metric = check.metric();
        long cheapest = test.entry(Phase.STEADY)
                .flatMap(SavedSuite.Entry::request)
                .map(request -> metric.of(request.cheapest()))
                .orElse(0L);
        Amount mean = check.before().orElseThrow();
        long missing = test.runsBefore() - test.runsNow();
        // if requests are missing, assume that they were the cheapest ones
        long excess = missing > 0 ? Math.max(0, mean.difference() - mean.messages() * cheapest) / row.runs() : 0;
        long jitter = usesSockets(row) ? metric.of(SOCKET_JITTER) : 0;
        Amount now = new Amount(metric.of(test.cost().cheapest()) - jitter, 1);
        return row.isRequest()
                && (isWarm(row) || SuiteLimits.isOperation(metric))
                && !check.limit().permits(new Amount(cheapest + excess, 1), now);
    }

    /** Whether a row got enough later requests for the cheapest one to have found the caches filled. */
    private static boolean isWarm(OwnGrowth row) {
        return row.runs() >= MIN_WARM_REQUESTS && row.test().compared().later().isPresent();
    }

    /** Whether a few rare events on its connections can cost as much as it has grown. */
    private static boolean mayBeTiming(OwnGrowth row, MetricId metric) {
        long events = usesSockets(row) ? 1 + row.runs() / NoiseThresholds.RARE_EVENT_DIVISOR : 0;
        return row.growth(metric) * row.runs() <= events * (double) metric.of(CONNECTION_EVENT);
    }

    private static boolean usesSockets(OwnGrowth row) {
        return row.cost().allRuns().total().extra(MetricType.SOCKET_WRITES.key()) > 0;
    }
}
