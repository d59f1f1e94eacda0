package dev.postage.report.render.flame;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.CallTree;
import dev.postage.report.runs.MethodKey;
import java.util.Arrays;
import java.util.List;

/**
 * The frames of a graph in depth-first order, addressed by index. A differential graph has the call paths of both
 * measurements, so that paths that vanished are shown too.
 */
final class Frames {
    private final List<CallTree.Call> calls;
    private final long[] after;
    private final long[] before;
    private final int[] depths;

    private Frames(List<CallTree.Call> calls, long[] after, long[] before) {
        this.calls = calls;
        this.after = after;
        this.before = before;
        depths = new int[calls.size()];
        Arrays.setAll(depths, frame -> caller(frame) < 0 ? 0 : depths[caller(frame)] + 1);
    }

    static Frames of(FlameGraph graph) {
        CallTree tree = graph.tree();
        CallTree earlier = graph.comparison().map(Comparison::earlier).orElse(CallTree.EMPTY);
        CallTree all = tree.plus(earlier);
        return new Frames(all.calls(), numbers(all, tree, graph.metric()), numbers(all, earlier, graph.metric()));
    }

    /** The values of a tree, at the indexes that its paths have in a tree that contains it. */
    private static long[] numbers(CallTree all, CallTree tree, MetricId metric) {
        // Both trees are sorted the same way, so one pass finds the paths of the smaller one in order.
        List<CallTree.Call> calls = tree.plus(CallTree.EMPTY).calls();
        long[] numbers = new long[all.calls().size()];
        int[] places = new int[calls.size()];
        int next = 0;
        for (int i = 0; i < numbers.length && next < places.length; i++) {
            CallTree.Call call = calls.get(next);
            int caller = call.caller() < 0 ? -1 : places[call.caller()];
            CallTree.Call candidate = all.calls().get(i);
            if (candidate.caller() == caller && candidate.method().equals(call.method())) {
                numbers[i] = metric.of(call.self());
                places[next++] = i;
            }
        }
        return numbers;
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
