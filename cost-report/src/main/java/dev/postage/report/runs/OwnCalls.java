package dev.postage.report.runs;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * How often a service has called each method of its own code.
 *
 * @param byThread by the name of the thread, which may stand for a row
 */
public record OwnCalls(Map<String, Map<MethodKey, Long>> byThread) {

    /** Without any counts. */
    public static final OwnCalls NONE = new OwnCalls(Map.of());

    static OwnCalls in(RawCounts counts, Snapshot snapshot) {
        int metric =
                counts.metrics().stream().map(CountedMetric::label).toList().indexOf(ServiceCounts.OWN_CALLS);
        Map<String, Map<MethodKey, Long>> byThread = new HashMap<>();
        for (ThreadCounts thread : snapshot.threads()) {
            for (MethodCounts method : thread.methods()) {
                for (MetricCount count : method.extra()) {
                    if (count.metric() == metric) {
                        MethodKey key = CountsDecoder.key(counts.methods().get(method.method()));
                        byThread.computeIfAbsent(thread.name(), _ -> new HashMap<>())
                                .merge(key, count.value(), Long::sum);
                    }
                }
            }
        }
        return new OwnCalls(byThread);
    }

    /** The calls that are in none of these rows. */
    Map<MethodKey, Long> outside(Set<String> rows) {
        Map<MethodKey, Long> calls = new HashMap<>();
        byThread.forEach((thread, ofThread) -> {
            if (rows.stream().noneMatch(row -> HandlerRow.includes(row, thread))) {
                ofThread.forEach((method, count) -> calls.merge(method, count, Long::sum));
            }
        });
        return calls;
    }
}
