package dev.postage.report.document.flame;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.runs.CallTree;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The input of every flame graph format. In a graph of objects or bytes, each allocated type is a frame above the method
 * that allocates it, unless the earlier measurement has no types.
 *
 * @param metric the metric that decides the widths; the trees must have measured it
 * @param messages how many messages the trees cover, at least 1
 * @param tree the cost by call path
 * @param comparison the earlier measurement, for a differential graph
 * @param ownership whose code the frames are
 */
public record FlameGraph(
        Caption caption,
        MetricId metric,
        long messages,
        CallTree tree,
        Optional<EarlierTree> comparison,
        Ownership ownership) {

    /**
     * What is known about whose code a frame is.
     *
     * @param owners the rules to colour frames by, if any
     * @param own the frames that the page leaves unfolded; if empty, it folds nothing
     */
    public record Ownership(Optional<Owners> owners, Optional<OwnFrames> own) {
        static final Ownership UNKNOWN = new Ownership(Optional.empty(), Optional.empty());
    }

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
            comparison = comparison.map(earlier -> earlier.map(CallTree::withoutTypes));
        }
    }

    /** A graph of one tree. */
    public static FlameGraph of(Caption caption, MetricId metric, long messages, CallTree tree) {
        return new FlameGraph(caption, metric, messages, tree, Optional.empty(), Ownership.UNKNOWN);
    }

    /** A differential graph against an earlier measurement of as many messages. */
    public FlameGraph comparedWith(EarlierTree earlier) {
        return new FlameGraph(caption, metric, messages, tree, Optional.of(earlier), ownership);
    }

    /** A copy whose frames are coloured by owner. */
    public FlameGraph colouredBy(Owners rules) {
        return new FlameGraph(
                caption, metric, messages, tree, comparison, new Ownership(Optional.of(rules), ownership.own()));
    }

    /** A copy whose page opens on the user's code. Other formats are not affected. */
    public FlameGraph openingOn(OwnFrames frames) {
        return new FlameGraph(
                caption, metric, messages, tree, comparison, new Ownership(ownership.owners(), Optional.of(frames)));
    }

    /** A copy in which the trees of both measurements have been changed in the same way. */
    FlameGraph map(UnaryOperator<CallTree> change) {
        Optional<EarlierTree> changed = comparison.map(earlier -> earlier.map(change));
        return new FlameGraph(caption, metric, messages, change.apply(tree), changed, ownership);
    }

    FlameGraph withCaption(Caption other) {
        return new FlameGraph(other, metric, messages, tree, comparison, ownership);
    }

    String title() {
        return caption.scenario() + ": " + subtitle();
    }

    String subtitle() {
        if (caption.isOfTotals()) {
            return "collapsed stacks";
        }
        return caption.unit() + " of " + PlainText.counted(messages, "message") + ", " + caption.jdk();
    }
}
