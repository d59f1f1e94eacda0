package dev.postage.report.document.flame;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.MethodKey;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The frames of a graph in depth-first order, addressed by index. A differential graph has the call paths of both
 * measurements, so that paths that vanished are shown too.
 */
final class Frames {
    private final List<CallTree.Call> calls;
    private final long[] after;
    private final long[] before;
    private final int[] depths;
    private final int measurements;

    private Frames(CallTree tree, Optional<CallTree> earlier, MetricId metric) {
        calls = earlier.map(tree::plus).orElse(tree).calls();
        after = numbers(tree, metric);
        before = numbers(earlier.orElse(CallTree.EMPTY), metric);
        measurements = earlier.isPresent() ? 2 : 1;
        depths = new int[calls.size()];
        Arrays.setAll(depths, frame -> caller(frame) < 0 ? 0 : depths[caller(frame)] + 1);
    }

    static Frames of(FlameGraph graph) {
        return new Frames(
                graph.tree().sorted(),
                graph.comparison().map(comparison -> comparison.earlier().sorted()),
                graph.metric());
    }

    /** The values of one of the trees, by frame. */
    private long[] numbers(CallTree sorted, MetricId metric) {
        long[] numbers = new long[calls.size()];
        int[] indexes = indexesOf(sorted);
        for (int i = 0; i < indexes.length; i++) {
            numbers[indexes[i]] = metric.of(sorted.calls().get(i).self());
        }
        return numbers;
    }

    /** The frame of each call of one of the graph's trees, which must be {@linkplain CallTree#sorted sorted}. */
    int[] indexesOf(CallTree sorted) {
        // The frames are sorted the same way, so one pass finds the tree's paths in order.
        int[] indexes = new int[sorted.calls().size()];
        int next = 0;
        for (int i = 0; i < calls.size() && next < indexes.length; i++) {
            CallTree.Call call = sorted.calls().get(next);
            if (caller(i) == (call.caller() < 0 ? -1 : indexes[call.caller()])
                    && method(i).equals(call.method())) {
                indexes[next++] = i;
            }
        }
        return indexes;
    }

    /** 2 in a differential graph, otherwise 1. */
    int measurements() {
        return measurements;
    }

    int size() {
        return calls.size();
    }

    /** The index of the caller, which is always lower; -1 for the first frame of a thread. */
    int caller(int frame) {
        return calls.get(frame).caller();
    }

    /** How many callers are below the frame. */
    int depth(int frame) {
        return depths[frame];
    }

    MethodKey method(int frame) {
        return calls.get(frame).method();
    }

    /** What the frame itself cost, callees excluded. */
    long self(int frame) {
        return after[frame];
    }

    /** What the frame itself cost in the earlier measurement; 0 without one. */
    long selfBefore(int frame) {
        return before[frame];
    }
}
