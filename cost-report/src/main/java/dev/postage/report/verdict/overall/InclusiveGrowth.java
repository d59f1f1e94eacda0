package dev.postage.report.verdict.overall;

import dev.postage.report.cost.lines.MeasuredLine;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares the instructions of a method and everything that it calls with those in a baseline, by their source lines.
 * Methods have the names of {@link RecordedLine#method()}, and amounts are totals over all messages.
 */
final class InclusiveGrowth {
    /** What a branch that depends on timing may add to a method, for each message. */
    private static final int FEW_INSTRUCTIONS = 50;

    /** @param total with the instructions in the JDK and in libraries */
    private record Sum(long own, long total) {
        static final Sum ZERO = new Sum(0, 0);

        Sum plus(Sum other) {
            return new Sum(own + other.own, total + other.total);
        }
    }

    private final Map<String, Map<String, Sum>> before;
    private final Map<String, Map<String, Sum>> now;
    private final Map<String, Set<String>> callees = new HashMap<>();
    private final Map<String, Set<String>> callers = new HashMap<>();
    private final long messages;

    InclusiveGrowth(List<RecordedLine> before, List<MeasuredLine> now, long messages) {
        this.before = byMethodAndDigest(before);
        this.now = byMethodAndDigest(now.stream().map(MeasuredLine::recorded).toList());
        this.messages = messages;
        for (MeasuredLine line : now) {
            String caller = line.recorded().method();
            for (MethodKey callee : line.callees().keySet()) {
                callees.computeIfAbsent(caller, _ -> new HashSet<>()).add(name(callee));
                callers.computeIfAbsent(name(callee), _ -> new HashSet<>()).add(caller);
            }
        }
    }

    /**
     * Whether growth cannot be noise. A polling loop may happen to run more often, but hardly by the same number of
     * instructions for each message.
     */
    static boolean isCertain(long lower, long more, long messages) {
        boolean regular = more > 0 && more % messages == 0 && lower % messages == 0;
        return regular || more > lower + FEW_INSTRUCTIONS * messages;
    }

    /** Whether both sides were measured by line, and this method has lines now. */
    boolean knows(MethodKey method) {
        return !before.isEmpty() && now.containsKey(name(method));
    }

    /** Whether a method costs more. A method that is new or unchanged is judged by the edited methods that call it. */
    boolean grew(MethodKey method) {
        List<String> edited =
                reachable(name(method), each -> isEdited(each) ? Set.of() : callers.getOrDefault(each, Set.of()))
                        .stream()
                        .filter(this::isEdited)
                        .toList();
        return (edited.isEmpty() ? List.of(name(method)) : edited).stream().anyMatch(each -> withCallees(each) > 0);
    }

    private long withCallees(String method) {
        List<String> called = reachable(method, each -> callees.getOrDefault(each, Set.of()));
        long growth = called.stream().mapToLong(this::withoutCallees).sum();
        boolean onlyAdds = before.containsKey(method)
                && lines(now, method).keySet().containsAll(lines(before, method).keySet());
        if (onlyAdds) {
            return growth;
        }
        // a baseline has no callers, so any method that now runs less may have been called by a replaced line
        return growth
                - before.keySet().stream()
                        .filter(other -> !called.contains(other) && !isEdited(other))
                        .mapToLong(this::savedByFewerCalls)
                        .sum();
    }

    private long withoutCallees(String method) {
        Map<String, Sum> earlier = lines(before, method);
        long growth = sum(lines(now, method)).total() - sum(earlier).total();
        for (Map.Entry<String, Sum> line : lines(now, method).entrySet()) {
            growth -= noise(earlier.getOrDefault(line.getKey(), Sum.ZERO), line.getValue());
        }
        return growth;
    }

    /** An unchanged line that runs as often as before may still wait longer in a library. */
    private long noise(Sum earlier, Sum later) {
        long more = later.total() - earlier.total();
        boolean certain = isCertain(Math.min(earlier.total(), later.total()), Math.abs(more), messages);
        return earlier.own() == later.own() && !certain ? more : 0;
    }

    private long savedByFewerCalls(String method) {
        Sum earlier = sum(lines(before, method));
        Sum later = sum(lines(now, method));
        boolean fewer = later.own() == 0 || isCertain(later.own(), earlier.own() - later.own(), messages);
        return fewer ? Math.max(0, earlier.total() - later.total()) : 0;
    }

    private boolean isEdited(String method) {
        return before.containsKey(method)
                && now.containsKey(method)
                && !lines(before, method).keySet().equals(lines(now, method).keySet());
    }

    private static List<String> reachable(String start, Function<String, Set<String>> next) {
        List<String> found = new ArrayList<>(List.of(start));
        Set<String> seen = new HashSet<>(found);
        for (int i = 0; i < found.size(); i++) {
            next.apply(found.get(i)).stream().filter(seen::add).forEach(found::add);
        }
        return found;
    }

    private static Map<String, Map<String, Sum>> byMethodAndDigest(List<RecordedLine> lines) {
        Function<RecordedLine, Sum> sum =
                line -> new Sum(line.instructions(), line.total().instructions());
        return lines.stream()
                .collect(Collectors.groupingBy(
                        RecordedLine::method, Collectors.toMap(RecordedLine::digest, sum, Sum::plus)));
    }

    private static Map<String, Sum> lines(Map<String, Map<String, Sum>> side, String method) {
        return side.getOrDefault(method, Map.of());
    }

    private static Sum sum(Map<String, Sum> lines) {
        return lines.values().stream().reduce(Sum.ZERO, Sum::plus);
    }

    private static String name(MethodKey method) {
        return RecordedLine.nameOf(method.className(), method.name());
    }
}
