package dev.postage.agent.collect.names;

import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTreeNode;
import dev.postage.agent.collect.snapshot.CallTreeSnapshot;
import dev.postage.agent.collect.snapshot.CounterSnapshot;
import dev.postage.agent.collect.snapshot.ThreadSnapshot;
import java.util.HashMap;
import java.util.Map;

/** Finds the call paths that counted nothing between two marks, either in their last method or below it. */
final class IdlePaths {
    private IdlePaths() {}

    /** Marks the idle paths in both snapshots. A thread that ended in between has none, because its tree was merged. */
    static void find(CounterSnapshot earlier, CounterSnapshot later) {
        Map<PostageTreeNode, CallTreeSnapshot> byRoot = new HashMap<>();
        for (ThreadSnapshot thread : earlier.threads()) {
            if (thread.paths.number > 0) {
                byRoot.put(thread.paths.nodes[0], thread.paths);
            }
        }
        for (ThreadSnapshot thread : later.threads()) {
            CallTreeSnapshot before = thread.paths.number > 0 ? byRoot.get(thread.paths.nodes[0]) : null;
            if (before != null) {
                before.idle = idle(before, thread.paths);
                thread.paths.idle = before.idle;
            }
        }
    }

    /** Nodes are only appended, each after its caller, so a node has the same index in both snapshots. */
    private static boolean[] idle(CallTreeSnapshot before, CallTreeSnapshot after) {
        boolean[] idle = new boolean[after.number];
        int place = 0;
        for (int i = 1; i < before.number; i++) {
            idle[i] = true;
            for (int end = place + before.nodes[i].counts.length - 1; place < end; place++) {
                idle[i] &= before.counts[place] == after.counts[place];
            }
        }
        for (int i = idle.length - 1; i > 0; i--) {
            if (!idle[i]) {
                idle[PostageTree.numberOf(after.nodes[i].caller)] = false;
            }
        }
        return idle;
    }
}
