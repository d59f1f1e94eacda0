package dev.postage.report.runs;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the {@link Middle} of a run from the snapshots that the agent takes after each quarter of the deliveries. */
final class MiddleReader {
    private final List<Snapshot> marks;
    private final SnapshotSums sums;
    private final ThreadFilter filter;

    MiddleReader(List<Snapshot> marks, SnapshotSums sums, ThreadFilter filter) {
        this.marks = marks;
        this.sums = sums;
        this.filter = filter;
    }

    /**
     * The middle; nothing where there are too few deliveries, and where an older agent did not keep it.
     *
     * @param n deliveries of the run
     */
    Optional<Middle> of(long n) throws RunException {
        long first = n / 4;
        long last = n - (n + 3) / 4;
        Optional<Snapshot> begin = after(first);
        Optional<Snapshot> half = after(n / 2 - 1);
        Optional<Snapshot> end = after(last);
        if (begin.isEmpty() || half.isEmpty() || end.isEmpty() || first >= last) {
            return Optional.empty();
        }
        return Optional.of(new Middle(
                last - first,
                sums.window(begin.get(), end.get()),
                sums.window(end.get(), last(n)).total(),
                n - last,
                sums.window(last(n), marks.get(marks.size() - 1)).total(),
                inEachHalf(others(begin.get()), others(half.get()), others(end.get()))));
    }

    private Snapshot last(long n) {
        return marks.stream()
                .filter(snapshot -> snapshot.mark().equals(new Mark(Mark.Kind.LAST_END, n)))
                .findFirst()
                .or(() -> after(n))
                .orElseThrow();
    }

    private Optional<Snapshot> after(long delivery) {
        return marks.stream()
                .filter(snapshot -> snapshot.mark().equals(new Mark(Mark.Kind.DELIVERY_END, delivery)))
                .findFirst();
    }

    private SortedMap<String, Counts> others(Snapshot snapshot) {
        TreeMap<String, Counts> others = new TreeMap<>();
        for (ThreadCounts thread : snapshot.threads()) {
            if (!filter.includes(thread.name()) && !ThreadFilter.isService(thread.name())) {
                Counts counts = sums.counts(thread);
                others.merge(ThreadFilter.pool(thread.name()), counts, Counts::plus);
            }
        }
        return others;
    }

    private static SortedMap<String, Counts> inEachHalf(
            SortedMap<String, Counts> begin, SortedMap<String, Counts> half, SortedMap<String, Counts> end) {
        TreeMap<String, Counts> both = new TreeMap<>();
        end.forEach((pool, counts) -> {
            Counts middle = half.getOrDefault(pool, Counts.ZERO);
            Counts earlier = middle.minus(begin.getOrDefault(pool, Counts.ZERO));
            Counts later = counts.minus(middle);
            both.put(pool, earlier.combine(later, (first, second) -> 2 * Math.min(first, second)));
        });
        both.values().removeIf(Counts.ZERO::equals);
        return both;
    }
}
