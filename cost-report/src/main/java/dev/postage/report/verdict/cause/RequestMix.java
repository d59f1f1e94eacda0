package dev.postage.report.verdict.cause;

import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.verdict.JudgedTest;
import java.util.List;
import java.util.stream.Stream;

/** Tells whether an endpoint, listener or job got the same requests as in the baseline. */
public final class RequestMix {
    private final boolean anyTestEdited;
    private final boolean anyClientEdited;
    private final List<JudgedTest> edited;

    public RequestMix(SuiteChanges changes, List<JudgedTest> rows) {
        List<JudgedTest> newOrEdited = rows.stream()
                .filter(test -> test.cost().row().kind() == RowKind.TEST)
                .filter(test -> !test.comparesOwnCost() || changes.isEdited(OwnGrowth.of(test)))
                .toList();
        this.edited = newOrEdited.stream().filter(test -> test.runsBefore() > 0).toList();
        this.anyTestEdited = !newOrEdited.isEmpty();
        this.anyClientEdited = newOrEdited.stream().anyMatch(RequestMix::mayBeClient);
    }

    boolean isAnyTestEdited() {
        return anyTestEdited;
    }

    /** Whether nothing suggests that the row got other requests. */
    public boolean isSame(OwnGrowth row) {
        return hasSameCount(row) && hasSameClients(row);
    }

    public static boolean hasSameCount(OwnGrowth row) {
        return row.test().compared().allRuns().runs() == row.test().runsBefore();
    }

    /** Whether no test that could send its requests is new or edited. */
    public boolean hasSameClients(OwnGrowth row) {
        return !(row.test().cost().row().nested() ? anyTestEdited : anyClientEdited);
    }

    /** Whether a test that could send its requests has another version at the base. */
    boolean hasEditedClients(OwnGrowth row) {
        return edited.stream().anyMatch(test -> row.test().cost().row().nested() || mayBeClient(test));
    }

    private static boolean mayBeClient(JudgedTest test) {
        return Stream.of(
                        MetricType.SOCKET_WRITES,
                        MetricType.HTTP_CALLS,
                        MetricType.HANDOFFS,
                        MetricType.THREADS_STARTED,
                        MetricType.WAITS)
                .anyMatch(metric ->
                        test.cost().withScaffolding().allRuns().total().extra(metric.key()) > 0);
    }
}
