package dev.postage.report.runs;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the {@link Middle} of a run from the snapshots that the agent takes after each quarter of the deliveries. */
final class MiddleReader {
    private final SnapshotSums sums;
    private final ThreadFilter filter;

    MiddleReader(SnapshotSums sums, ThreadFilter filter) {
        this.sums = sums;
        this.filter = filter;
    }

    /**
     * Reads the middle; empty if there are too few deliveries, or if an older agent took no snapshots there.
     *
     * @param n deliveries of the run
     * @param lastEnd the snapshot after the last of them
     * @param exit the snapshot at the end of the JVM
     */
    Optional<Middle> of(long n, Snapshot lastEnd, Snapshot exit) throws RunException {
        long first = n / 4;
        long last = n - (n + 3) / 4;
        Optional<Snapshot> begin = sums.find(Mark.Kind.DELIVERY_END, first);
        Optional<Snapshot> half = sums.find(Mark.Kind.DELIVERY_END, n / 2 - 1);
        Optional<Snapshot> end = sums.find(Mark.Kind.DELIVERY_END, last);
        if (begin.isEmpty() || half.isEmpty() || end.isEmpty() || first >= last) {
            return Optional.empty();
        }
        return Optional.of(new Middle(
                last - first,
                sums.window(begin.get(), end.get()),
                sums.window(end.get(), lastEnd).total(),
                n - last,
                sums.window(lastEnd, exit).total(),
                inEachHalf(others(begin.get()), others(half.get()), others(end.get()))));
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
