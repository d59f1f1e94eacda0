package dev.postage.report.document.text;

import dev.postage.agent.counts.ServiceCounts;
import dev.postage.report.cost.MetricType;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import java.util.List;
import java.util.Optional;

/** Words the notes on server work that a test with {@code @MessageCost} does not count. */
public final class ServerTestNotes {
    private static final int MAX_NAMES = 3;
    private static final String ONLY_CLIENT = "Only the client's side of this test's HTTP calls is counted. If it"
            + " calls your own server, set requests = \"*\" in @MessageCost.";

    private ServerTestNotes() {}

    /** At most one note for each test. */
    public static List<String> notes(Result report) {
        return report.measured().stream()
                .filter(Measured::comesFromTest)
                .flatMap(test -> otherRequests(test).or(() -> onlyClient(report, test)).stream())
                .toList();
    }

    private static Optional<String> otherRequests(Measured test) {
        List<String> others = test.largest().threads().entrySet().stream()
                .filter(thread -> thread.getKey().startsWith(ServiceCounts.THREAD_PREFIX)
                        && !thread.getValue().included())
                .map(thread -> thread.getKey().substring(ServiceCounts.THREAD_PREFIX.length()))
                .toList();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of("The server also handled " + PlainText.abridged(others, ", ", MAX_NAMES, "request")
                        + ". To count that too, set requests = \"*\" in @MessageCost.");
    }

    /** Other threads are not counted at all in such a test, so its calls are the only sign of a server. */
    private static Optional<String> onlyClient(Result report, Measured test) {
        String method =
                test.name().substring(Math.max(0, test.name().indexOf('#'))).replaceFirst("(?s)[(\\[].*", "");
        boolean countsBody = report.rows()
                .metadata(test)
                .fingerprint()
                .inside()
                .filter(inside -> inside.contains(method))
                .isPresent();
        boolean calls = test.metrics().stream()
                .anyMatch(metric -> metric.type() == MetricType.HTTP_CALLS
                        && test.steady().of(metric).difference() > 0);
        return countsBody && calls ? Optional.of(ONLY_CLIENT) : Optional.empty();
    }
}
