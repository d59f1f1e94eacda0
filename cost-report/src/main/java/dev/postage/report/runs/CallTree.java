package dev.postage.report.runs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * Counts by call path. The calls are stored as a flat list in depth-first order, so a tree of any depth can be walked
 * without recursion.
 *
 * @param calls each call path once, with siblings sorted by method; unmodifiable
 */
public record CallTree(List<Call> calls) {

    /** A tree without calls. */
    public static final CallTree EMPTY = new CallTree(List.of());

    /**
     * One call path.
     *
     * @param caller the index of the caller's path; -1 for a thread's first method
     * @param method the last method of the path
     * @param self what that method itself executed and allocated on this path, excluding its callees; a difference may
     *     be negative
     */
    public record Call(int caller, MethodKey method, Counts self) {}

    /**
     * @throws IllegalArgumentException if a call comes before its caller
     */
    public CallTree {
        calls = Collections.unmodifiableList(new ArrayList<>(calls));
        for (int i = 0; i < calls.size(); i++) {
            if (calls.get(i).caller() < -1 || calls.get(i).caller() >= i) {
                throw new IllegalArgumentException("call " + i + " has caller "
                        + calls.get(i).caller() + ", but a caller must come before its callees");
            }
        }
    }

    /** The sum over all paths, which equals the total cost of the same threads. */
    public Counts total() {
        Counts total = Counts.ZERO;
        for (Call call : calls) {
            total = total.plus(call.self());
        }
        return total;
    }

    /** The sums by method, without their types. */
    public Tally byMethod() {
        SortedMap<MethodKey, Counts> methods = new TreeMap<>();
        for (Call call : withoutTypes().calls) {
            methods.merge(call.method(), call.self(), Counts::plus);
        }
        return new Tally(total(), methods, new TreeMap<>());
    }

    /** The cost of each call including its callees, by index. */
    public List<Counts> inclusive() {
        Counts[] sums = new Counts[calls.size()];
        for (int i = calls.size() - 1; i >= 0; i--) {
            Call call = calls.get(i);
            sums[i] = sums[i] == null ? call.self() : sums[i].plus(call.self());
            if (call.caller() >= 0) {
                Counts others = sums[call.caller()];
                sums[call.caller()] = others == null ? sums[i] : others.plus(sums[i]);
            }
        }
        return Collections.unmodifiableList(Arrays.asList(sums));
    }

    /** This tree in depth-first order, with each path once. Only a tree that no builder made may need rebuilding. */
    public CallTree sorted() {
        for (int i = 1; i < calls.size(); i++) {
            Call call = calls.get(i);
            int sibling = i - 1;
            while (sibling > call.caller() && calls.get(sibling).caller() != call.caller()) {
                sibling = calls.get(sibling).caller();
            }
            boolean inOrder = sibling == call.caller()
                    || (sibling > call.caller() && calls.get(sibling).method().compareTo(call.method()) < 0);
            if (!inOrder) {
                return plus(EMPTY);
            }
        }
        return this;
    }

    /** Merges two trees, adding the costs of equal paths. */
    public CallTree plus(CallTree other) {
        return combined(other, Counts::plus);
    }

    /** Subtracts an earlier tree. Paths whose cost is unchanged, including that of their callees, are omitted. */
    public CallTree minus(CallTree earlier) {
        return combined(earlier, Counts::minus).withoutZeros();
    }

    private CallTree combined(CallTree other, BinaryOperator<Counts> operation) {
        CallTreeBuilder builder = new CallTreeBuilder();
        builder.addAll(this, builder::call, UnaryOperator.identity());
        builder.addAll(other, builder::call, counts -> operation.apply(Counts.ZERO, counts));
        return builder.build();
    }

    /** Removes the paths that cost nothing, including their callees. */
    public CallTree withoutZeros() {
        boolean[] kept = new boolean[calls.size()];
        for (int i = calls.size() - 1; i >= 0; i--) {
            Call call = calls.get(i);
            kept[i] |= !call.self().equals(Counts.ZERO);
            if (kept[i] && call.caller() >= 0) {
                kept[call.caller()] = true;
            }
        }
        List<Call> left = new ArrayList<>();
        int[] indexes = new int[calls.size()];
        for (int i = 0; i < calls.size(); i++) {
            if (kept[i]) {
                Call call = calls.get(i);
                indexes[i] = left.size();
                left.add(new Call(call.caller() < 0 ? -1 : indexes[call.caller()], call.method(), call.self()));
            }
        }
        return new CallTree(left);
    }

    /** Returns the same paths with new counts, which a function computes from each path's last method and counts. */
    public CallTree map(BiFunction<MethodKey, Counts, Counts> function) {
        return new CallTree(calls.stream()
                .map(call -> new Call(call.caller(), call.method(), function.apply(call.method(), call.self())))
                .toList());
    }

    /** This tree with each recursive call folded into the first call of that method on its path. */
    public CallTree withoutRecursion() {
        CallTreeBuilder builder = new CallTreeBuilder();
        builder.addAll(this, builder::callOrRecursion, UnaryOperator.identity());
        return builder.build();
    }

    /** This tree without the paths that begin with a method. */
    public CallTree without(MethodKey root) {
        boolean[] dropped = new boolean[calls.size()];
        List<Call> emptied = new ArrayList<>();
        for (int i = 0; i < dropped.length; i++) {
            Call call = calls.get(i);
            dropped[i] = call.caller() < 0 ? call.method().equals(root) : dropped[call.caller()];
            emptied.add(dropped[i] ? new Call(call.caller(), call.method(), Counts.ZERO) : call);
        }
        return new CallTree(emptied).withoutZeros();
    }

    /** Whether paths end with the types that their methods allocate. Trees from older files have only methods. */
    public boolean hasTypes() {
        return calls.stream().anyMatch(call -> call.method().namesType());
    }

    /** This tree without type nodes; their allocations are added to the allocating method. */
    public CallTree withoutTypes() {
        if (!hasTypes()) {
            return this;
        }
        CallTreeBuilder builder = new CallTreeBuilder();
        builder.addAll(
                this,
                (caller, method) -> caller >= 0 && method.namesType() ? caller : builder.call(caller, method),
                UnaryOperator.identity());
        return builder.build();
    }

    /** The methods of a path, outermost first. */
    public List<MethodKey> path(int call) {
        Deque<MethodKey> path = new ArrayDeque<>();
        for (int i = call; i >= 0; i = calls.get(i).caller()) {
            path.addFirst(calls.get(i).method());
        }
        return List.copyOf(path);
    }
}
