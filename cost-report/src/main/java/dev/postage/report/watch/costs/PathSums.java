package dev.postage.report.watch.costs;

import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PathCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;

/** Adds and subtracts the call trees of several threads and snapshots. */
final class PathSums {
    /** The position of {@link Mark.Kind#EXIT} among the marks of a path. */
    private static final int EXIT = PathCounts.MARKS - 1;

    private final String thread;
    private final Node root = new Node();
    /** Callers come before their callees. */
    private final Map<Call, Node> nodes = new LinkedHashMap<>();

    private record Call(Node caller, int method) {}

    private static final class Node {
        Cost cost = RawCosts.ZERO;
        boolean ran;
        int index = -1;
    }

    PathSums(String thread) {
        this.thread = thread;
    }

    /** @param methods translates the method indexes of these paths to those of the result */
    void apply(PathCounts paths, int[] methods, BinaryOperator<Cost> operation) {
        Node[] found = new Node[paths.size()];
        for (int i = 0; i < found.length; i++) {
            MethodCounts counts = paths.at(i, Mark.Kind.EXIT);
            int method = counts.method() == PathCounts.LIMIT_REACHED ? counts.method() : methods[counts.method()];
            Node caller = paths.caller(i) < 0 ? root : found[paths.caller(i)];
            found[i] = nodes.computeIfAbsent(new Call(caller, method), _ -> new Node());
            found[i].cost = operation.apply(found[i].cost, RawCosts.of(counts));
        }
    }

    /** The paths that have a cost, and their callers. */
    PathCounts counts() {
        List<Call> calls = callsThatRan();
        long[] numbers = new long[PathCounts.NUMBERS * calls.size()];
        Map<Integer, List<MetricCount>> extra = new HashMap<>();
        for (int i = 0; i < calls.size(); i++) {
            Node node = nodes.get(calls.get(i));
            node.index = i;
            int first = PathCounts.NUMBERS * i + EXIT;
            numbers[first] = node.cost.instructions();
            numbers[first + PathCounts.MARKS] = node.cost.blocks();
            numbers[first + 2 * PathCounts.MARKS] = node.cost.bytes();
            extra.put(PathCounts.MARKS * i + EXIT, node.cost.extra());
        }
        extra.values().removeIf(List::isEmpty);
        int[] callers = calls.stream().mapToInt(call -> call.caller().index).toArray();
        return new PathCounts(
                thread, callers, calls.stream().mapToInt(Call::method).toArray(), numbers, extra);
    }

    private List<Call> callsThatRan() {
        List<Call> calls = List.copyOf(nodes.keySet());
        for (int i = calls.size() - 1; i >= 0; i--) {
            Node node = nodes.get(calls.get(i));
            node.ran |= !node.cost.equals(RawCosts.ZERO);
            calls.get(i).caller().ran |= node.ran;
        }
        return calls.stream().filter(call -> nodes.get(call).ran).toList();
    }
}
