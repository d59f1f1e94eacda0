package dev.postage.report.verdict;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/** Picks the methods or types that a report names as the cause of a change. */
final class Rankings {
    private static final int MAX_RESULTS = 5;

    private Rankings() {}

    /**
     * At most five, taken in turn from the top of each metric's ranking, so that every metric names its culprit.
     *
     * @param more gives the growth of an element; elements that did not grow are omitted
     */
    static <T> List<T> most(List<T> all, Function<T, Counts> more, List<MetricId> metrics) {
        List<List<T>> rankings = metrics.stream()
                .map(metric -> ranking(all, more, metric, MAX_RESULTS))
                .toList();
        Set<T> most = new LinkedHashSet<>();
        int longest = rankings.stream().mapToInt(List::size).max().orElse(0);
        for (int rank = 0; rank < longest && most.size() < MAX_RESULTS; rank++) {
            for (List<T> ranking : rankings) {
                if (rank < ranking.size() && most.size() < MAX_RESULTS) {
                    most.add(ranking.get(rank));
                }
            }
        }
        return List.copyOf(most);
    }

    /** Like {@link #most}, for changes in either direction. */
    static <T> List<T> moved(List<T> all, Function<T, Counts> more, List<MetricId> metrics) {
        return most(all, each -> more.apply(each).map(Math::abs), metrics);
    }

    /** For each metric in turn, up to {@code limit} items that changed most in it, in either direction. */
    static <T> List<T> movedByEach(List<T> all, Function<T, Counts> more, List<MetricId> metrics, int limit) {
        return metrics.stream()
                .flatMap(metric -> ranking(all, each -> more.apply(each).map(Math::abs), metric, limit).stream())
                .distinct()
                .toList();
    }

    /** At most five items whose change is above zero, the largest first. */
    static List<ItemGrowth> items(List<ItemGrowth> all, ToLongFunction<ItemGrowth> change) {
        return all.stream()
                .filter(item -> change.applyAsLong(item) > 0)
                .sorted(Comparator.comparingLong(change).reversed())
                .limit(MAX_RESULTS)
                .toList();
    }

    private static <T> List<T> ranking(List<T> all, Function<T, Counts> more, MetricId metric, int limit) {
        return all.stream()
                .filter(each -> metric.of(more.apply(each)) > 0)
                .sorted(Comparator.comparingLong((T each) -> metric.of(more.apply(each)))
                        .reversed())
                .limit(limit)
                .toList();
    }
}
