package dev.postage.report.code.classes;

import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** A method's control flow graph. Instructions are identified by their index. */
public final class ControlFlow {
    private final Map<Integer, Set<Integer>> normal = new HashMap<>();
    private final Map<Integer, Set<Integer>> successors = new HashMap<>();
    private final Map<Integer, Set<Integer>> predecessors = new HashMap<>();
    private Optional<List<NavigableSet<Integer>>> loops = Optional.empty();

    void add(int from, int to, boolean byException) {
        successors.computeIfAbsent(from, _ -> new HashSet<>()).add(to);
        predecessors.computeIfAbsent(to, _ -> new HashSet<>()).add(from);
        if (!byException) {
            normal.computeIfAbsent(from, _ -> new HashSet<>()).add(to);
        }
    }

    /** The instructions of each loop, starting with the innermost loops. The caller must not change them. */
    public List<NavigableSet<Integer>> loops() {
        loops = loops.or(() -> Optional.of(findLoops()));
        return loops.get();
    }

    private List<NavigableSet<Integer>> findLoops() {
        return normal.keySet().stream()
                .flatMap(from -> normal.get(from).stream().filter(to -> to <= from))
                .distinct()
                .map(this::loopAt)
                .sorted(Comparator.<NavigableSet<Integer>>comparingInt(Set::size)
                        .thenComparing(NavigableSet::first))
                .toList();
    }

    private NavigableSet<Integer> loopAt(int start) {
        NavigableSet<Integer> body = new TreeSet<>(reached(start, successors, next -> next >= start));
        body.retainAll(reached(start, predecessors, next -> next >= start));
        return body;
    }

    /** Whether a loop can run another iteration after one of its instructions has succeeded. A retry loop cannot. */
    public boolean loopContinuesAfter(int instruction, NavigableSet<Integer> loop) {
        return loop.contains(instruction)
                && reached(instruction, normal, loop::contains).contains(loop.first());
    }

    /** Whether a jump decides if a later instruction runs in the current iteration of a loop. */
    public boolean decides(int jump, int instruction) {
        return normal.getOrDefault(jump, Set.of()).stream()
                        .map(next -> next > jump
                                && reached(next, normal, each -> each > jump).contains(instruction))
                        .distinct()
                        .count()
                == 2;
    }

    /** The instructions that can follow one without an exception, on ways that take only the allowed ones. */
    public Set<Integer> after(int instruction, Predicate<Integer> allowed) {
        List<Integer> next = normal.getOrDefault(instruction, Set.of()).stream()
                .filter(allowed)
                .toList();
        return ValueFlow.closure(
                next, from -> normal.getOrDefault(from, Set.of()).stream().filter(allowed));
    }

    /** The instructions that can leave a loop without an exception. */
    public List<Integer> exitsOf(Set<Integer> loop) {
        return loop.stream()
                .filter(each -> !loop.containsAll(normal.getOrDefault(each, Set.of())))
                .toList();
    }

    private static Set<Integer> reached(int start, Map<Integer, Set<Integer>> edges, Predicate<Integer> allowed) {
        return ValueFlow.closure(
                List.of(start),
                from -> edges.getOrDefault(from, Set.of()).stream().filter(allowed));
    }
}
