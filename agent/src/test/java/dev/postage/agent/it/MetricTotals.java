package dev.postage.agent.it;

import dev.postage.agent.counts.CountedMetric;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MethodName;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadNames;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Adds up the extra metrics of a counts file. */
record MetricTotals(RawCounts counts) {
    /** The first snapshot of this kind. */
    Snapshot snapshot(Mark.Kind mark) {
        return counts.snapshots().stream()
                .filter(snapshot -> snapshot.mark().kind() == mark)
                .findFirst()
                .orElseThrow();
    }

    /** The counts of all threads up to the mark, by {@code Class#method} without packages and outer classes. */
    Map<String, Long> byMethod(String label, Mark.Kind mark) {
        Map<String, Long> totals = new TreeMap<>();
        snapshot(mark).threads().stream()
                .filter(thread -> !thread.name().endsWith(ThreadNames.OUTSIDE))
                .flatMap(thread -> thread.methods().stream())
                .filter(method -> value(label, method.extra()) > 0)
                .forEach(method -> totals.merge(name(method), value(label, method.extra()), Long::sum));
        return totals;
    }

    long total(String label, Mark.Kind mark) {
        return byMethod(label, mark).values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    /** The count of the threads with this name, at exit. */
    long onThread(String label, String name) {
        return snapshot(Mark.Kind.EXIT).threads().stream()
                .filter(thread -> thread.name().equals(name))
                .flatMap(thread -> thread.methods().stream())
                .mapToLong(method -> value(label, method.extra()))
                .sum();
    }

    /** The count from the start of the first delivery to the end of the last. */
    long inDeliveries(String label) {
        return total(label, Mark.Kind.LAST_END) - total(label, Mark.Kind.FIRST_BEGIN);
    }

    /** The items of a metric from the start of the first delivery to the end of the last, by name. */
    Map<String, Long> itemsInDeliveries(String label) {
        Map<String, Long> items = items(label, Mark.Kind.LAST_END);
        items(label, Mark.Kind.FIRST_BEGIN).forEach((item, value) -> items.merge(item, -value, Long::sum));
        items.values().removeIf(value -> value == 0);
        return items;
    }

    /** The items of a metric up to the mark, by name. */
    Map<String, Long> items(String label, Mark.Kind mark) {
        Map<String, Long> items = new TreeMap<>();
        snapshot(mark).threads().stream()
                .filter(thread -> !thread.name().endsWith(ThreadNames.OUTSIDE))
                .flatMap(thread -> thread.items().stream())
                .filter(count -> counts.metrics().get(count.metric()).label().equals(label))
                .forEach(count -> items.merge(count.item(), count.value(), Long::sum));
        return items;
    }

    /** The counts up to the mark by the last two methods of their call paths; {@code rest} stands for unnamed paths. */
    Map<String, Long> byCaller(String label, Mark.Kind mark) {
        Map<String, Long> totals = new TreeMap<>();
        for (PathCounts paths : counts.paths()) {
            IntStream.range(0, paths.size())
                    .filter(path -> value(label, paths.at(path, mark).extra()) > 0)
                    .forEach(path -> totals.merge(
                            lastTwo(paths, path, mark),
                            value(label, paths.at(path, mark).extra()),
                            Long::sum));
        }
        return totals;
    }

    private String lastTwo(PathCounts paths, int path, Mark.Kind mark) {
        return String.join(
                " > ",
                Stream.of(paths.caller(path), path)
                        .filter(index -> index >= 0)
                        .map(index -> name(paths.at(index, mark)))
                        .toList());
    }

    long value(String label, List<MetricCount> extra) {
        int index = counts.metrics().indexOf(new CountedMetric(label, ""));
        if (index < 0) {
            throw new AssertionError(label + " was not counted: " + counts.metrics());
        }
        return extra.stream()
                .filter(count -> count.metric() == index)
                .mapToLong(MetricCount::value)
                .sum();
    }

    String problem(String label) {
        return counts.metrics().stream()
                .filter(metric -> metric.label().equals(label))
                .findFirst()
                .orElseThrow()
                .problem();
    }

    private String name(MethodCounts counted) {
        if (counted.method() == PathCounts.LIMIT_REACHED) {
            return "rest";
        }
        MethodName method = counts.methods().get(counted.method());
        String className = method.className().contains("$$Lambda")
                ? "lambda"
                : method.className().replaceAll(".*[.$]", "").replaceAll("\\d", "");
        return className + "#" + method.name();
    }
}
