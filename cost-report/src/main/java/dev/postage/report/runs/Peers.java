package dev.postage.report.runs;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * How long one JVM waited for its peers, and the options of its sockets. Times are read from a real clock, so they are
 * kept separate from the counts, where they would spoil every comparison.
 *
 * @param marks the {@link Items} of the selected threads since the JVM started, by the number of deliveries that had
 *     ended; without a delivery point, only at the exit
 * @param microsElsewhere how long the other threads waited during the later deliveries; 0 without a delivery point
 */
public record Peers(NavigableMap<Long, Counts> marks, long microsElsewhere) {
    /** For a run of which nothing is known. */
    public static final Peers NONE = new Peers(new TreeMap<>(), 0);

    private static final String OPTIONS = "socket.options";
    private static final String MICROS = "socket.micros";
    private static final Set<String> LABELS = Set.of(MICROS, "sql.micros", OPTIONS);

    public Peers {
        marks = Collections.unmodifiableNavigableMap(new TreeMap<>(marks));
    }

    /** Whether a label in a counts file belongs here, and not among the counts. */
    static boolean includes(String label) {
        return LABELS.contains(label);
    }

    /** @param hasMarks whether the run of {@code n} deliveries has a delivery point */
    static Peers of(RawCounts file, ThreadFilter filter, long n, boolean hasMarks) {
        NavigableMap<Long, Counts> marks = new TreeMap<>();
        NavigableMap<Long, Long> elsewhere = new TreeMap<>();
        for (Snapshot snapshot : file.snapshots()) {
            Mark mark = snapshot.mark();
            if (hasMarks != (mark.kind() == Mark.Kind.EXIT)) {
                long ended = mark.kind() == Mark.Kind.FIRST_BEGIN ? 0 : mark.delivery();
                List<ThreadCounts> selected = snapshot.threads().stream()
                        .filter(thread -> filter.includes(thread.name()))
                        .toList();
                Counts own = items(file, selected);
                marks.put(hasMarks ? ended : n, own);
                elsewhere.put(ended, items(file, snapshot.threads()).extra(MICROS) - own.extra(MICROS));
            }
        }
        return new Peers(marks, growth(elsewhere.tailMap(n / 5, true)));
    }

    private static long growth(NavigableMap<Long, Long> totals) {
        return totals.isEmpty()
                ? 0
                : totals.lastEntry().getValue() - totals.firstEntry().getValue();
    }

    /** A run of {@code n} deliveries of which only the total is known. */
    static Peers ofTotal(long n, Counts total) {
        return new Peers(new TreeMap<>(Map.of(n, total)), 0);
    }

    /** The items of these threads, and the sum of each metric's items. */
    static Counts items(RawCounts file, List<ThreadCounts> threads) {
        SortedMap<String, Long> items = new TreeMap<>();
        threads.stream().flatMap(thread -> thread.items().stream()).forEach(count -> {
            CountedMetric metric = file.metrics().get(count.metric());
            if (includes(metric.label()) && metric.problem().isEmpty()) {
                items.merge(Items.key(metric.label(), count.item()), count.value(), Long::sum);
                items.merge(metric.label(), count.value(), Long::sum);
            }
        });
        return new Counts(0, 0, 0, items);
    }

    /** The items of all deliveries. */
    public Counts total() {
        return marks.isEmpty() ? Counts.ZERO : marks.lastEntry().getValue().minus(marks.getOrDefault(0L, Counts.ZERO));
    }

    /** The kinds of connection that the deliveries used. */
    List<String> socketOptions() {
        return List.copyOf(Items.of(total(), OPTIONS).keySet());
    }
}
