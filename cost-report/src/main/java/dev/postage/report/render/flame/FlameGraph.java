package dev.postage.report.render.flame;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.runs.CallTree;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input of every flame graph format. In a graph of objects or bytes, each allocated type is a frame above the method
 * that allocates it, unless the earlier measurement has no types.
 *
 * @param metric the metric that decides the widths; the trees must have measured it
 * @param messages how many messages the trees cover, at least 1
 * @param tree the cost by call path
 * @param comparison the earlier measurement, for a differential graph
 * @param owners the rules to colour frames by, if any
 * @param threads the tree of each thread by name, or empty; together they equal {@code tree}
 */
public record FlameGraph(
        Caption caption,
        MetricId metric,
        long messages,
        CallTree tree,
        Optional<Comparison> comparison,
        Optional<Owners> owners,
        SortedMap<String, CallTree> threads) {

    /**
     * Drops the frames of types if the graph cannot show them.
     *
     * @throws IllegalArgumentException if {@code messages} is less than 1
     */
    public FlameGraph {
        if (messages < 1) {
            throw new IllegalArgumentException("a flame graph needs at least 1 message, not " + messages);
        }
        boolean byType = metric == Metric.BLOCKS || metric == Metric.BYTES;
        if (!byType || (comparison.isPresent() && !comparison.get().hasTypes())) {
            tree = tree.withoutTypes();
            comparison = comparison.map(Comparison::withoutTypes);
            threads = new TreeMap<>(threads);
            threads.replaceAll((name, each) -> each.withoutTypes());
        }
        threads = Collections.unmodifiableSortedMap(new TreeMap<>(threads));
    }

    /** A graph of one tree. */
    public static FlameGraph of(Caption caption, MetricId metric, long messages, CallTree tree) {
        return new FlameGraph(
                caption, metric, messages, tree, Optional.empty(), Optional.empty(), Collections.emptySortedMap());
    }

    /** A differential graph against an earlier measurement of as many messages. */
    public FlameGraph comparedWith(Comparison earlier) {
        return new FlameGraph(caption, metric, messages, tree, Optional.of(earlier), owners, threads);
    }

    /** A copy whose frames are coloured by owner. */
    public FlameGraph colouredBy(Owners rules) {
        return new FlameGraph(caption, metric, messages, tree, comparison, Optional.of(rules), threads);
    }

    /** A copy with a tree for each thread, for viewers that show threads separately. */
    public FlameGraph dividedInto(SortedMap<String, CallTree> trees) {
        return new FlameGraph(caption, metric, messages, tree, comparison, owners, trees);
    }

    String title() {
        return caption.scenario() + ": " + subtitle();
    }

    String subtitle() {
        return caption.unit() + " of " + PlainText.counted(messages, "message") + ", " + caption.jdk();
    }
}
