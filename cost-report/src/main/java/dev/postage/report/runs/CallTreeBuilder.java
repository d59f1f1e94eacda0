package dev.postage.report.runs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToIntBiFunction;
import java.util.function.UnaryOperator;

/** Builds a {@link CallTree}, merging call paths that consist of the same methods. */
public final class CallTreeBuilder {
    private final List<Path> paths = new ArrayList<>();
    private final SortedMap<MethodKey, Integer> roots = new TreeMap<>();

    /** A call path and what has been added to it. */
    private static final class Path {
        private final int caller;
        private final MethodKey method;
        /** Shared and empty until the first call, because half of all paths have none. */
        private SortedMap<MethodKey, Integer> callees = Collections.emptySortedMap();

        private Counts self = Counts.ZERO;

        private Path(int caller, MethodKey method) {
            this.caller = caller;
            this.method = method;
        }

        private SortedMap<MethodKey, Integer> modifiableCallees() {
            if (callees.isEmpty()) {
                callees = new TreeMap<>();
            }
            return callees;
        }
    }

    /**
     * Finds or adds the path on which a caller calls a method.
     *
     * @param caller the ID of a path in this builder, or -1 for a thread's first method
     * @return the path's ID, which never changes
     */
    public int call(int caller, MethodKey method) {
        SortedMap<MethodKey, Integer> callees =
                caller < 0 ? roots : paths.get(caller).modifiableCallees();
        Integer known = callees.get(method);
        if (known != null) {
            return known;
        }
        paths.add(new Path(caller, method));
        callees.put(method, paths.size() - 1);
        return paths.size() - 1;
    }

    /** Like {@link #call}, but a recursive call returns the path of the method's earlier call. */
    int callOrRecursion(int caller, MethodKey method) {
        for (int i = caller; i >= 0; i = paths.get(i).caller) {
            if (paths.get(i).method.equals(method)) {
                return i;
            }
        }
        return call(caller, method);
    }

    /** Adds to what the last method of a path itself executed and allocated. */
    public void add(int call, Counts self) {
        Path path = paths.get(call);
        path.self = path.self.equals(Counts.ZERO) ? self : path.self.plus(self);
    }

    /**
     * Adds every path of a tree.
     *
     * @param placement finds the path for a method and its caller's path, as {@link #call} does
     * @param counts maps the counts of each path
     */
    void addAll(CallTree tree, ToIntBiFunction<Integer, MethodKey> placement, UnaryOperator<Counts> counts) {
        int[] indexes = new int[tree.calls().size()];
        for (int i = 0; i < indexes.length; i++) {
            CallTree.Call call = tree.calls().get(i);
            indexes[i] = placement.applyAsInt(call.caller() < 0 ? -1 : indexes[call.caller()], call.method());
            add(indexes[i], counts.apply(call.self()));
        }
    }

    /** Builds the tree, with siblings sorted by method regardless of the order in which they were added. */
    public CallTree build() {
        List<CallTree.Call> calls = new ArrayList<>();
        int[] indexes = new int[paths.size()];
        Deque<Integer> next = new ArrayDeque<>();
        push(roots, next);
        while (!next.isEmpty()) {
            int number = next.pop();
            Path path = paths.get(number);
            indexes[number] = calls.size();
            calls.add(new CallTree.Call(path.caller < 0 ? -1 : indexes[path.caller], path.method, path.self));
            push(path.callees, next);
        }
        return new CallTree(calls);
    }

    private static void push(SortedMap<MethodKey, Integer> callees, Deque<Integer> next) {
        List<Integer> ordered = new ArrayList<>(callees.values());
        for (int i = ordered.size() - 1; i >= 0; i--) {
            next.push(ordered.get(i));
        }
    }
}
