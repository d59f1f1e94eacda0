package dev.postage.report.runs;

import dev.postage.agent.counts.MethodCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.Snapshot;
import dev.postage.agent.counts.ThreadCounts;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where the program's uncounted threads spent their instructions.
 *
 * @param byPool each method's own instructions, by {@linkplain ThreadFilter#pool pool}
 */
public record UncountedMethods(Map<String, Map<MethodKey, Long>> byPool) {
    /** Nothing is known. */
    public static final UncountedMethods NONE = new UncountedMethods(Map.of());

    private static final List<MethodKey> TIMERS = List.of(
            new MethodKey("java.util.concurrent.FutureTask", "runAndReset", "()Z"),
            new MethodKey("java.util.TaskQueue", "rescheduleMin", "(J)V"));

    /** From the start of the JVM to a snapshot. */
    static UncountedMethods of(RawCounts counts, Snapshot snapshot, ThreadFilter filter) throws RunException {
        Map<String, Map<MethodKey, Long>> byPool = new HashMap<>();
        for (ThreadCounts thread : snapshot.threads()) {
            if (filter.includes(thread.name()) || ThreadFilter.isService(thread.name())) {
                continue;
            }
            Map<MethodKey, Long> methods =
                    byPool.computeIfAbsent(ThreadFilter.pool(thread.name()), _ -> new HashMap<>());
            for (MethodCounts method : thread.methods()) {
                MethodKey key = CountsDecoder.key(SnapshotSums.at(counts.methods(), method.method(), "method"));
                methods.merge(key, method.instructions(), Long::sum);
            }
        }
        return new UncountedMethods(byPool);
    }

    /** The pools that ran a periodic task of a {@code ScheduledThreadPoolExecutor} or a {@code Timer}. */
    public List<String> periodic() {
        return byPool.keySet().stream()
                .filter(pool -> TIMERS.stream().anyMatch(byPool.get(pool)::containsKey))
                .toList();
    }

    /** Whether this thread of a file ran such a task. */
    public static boolean isPeriodic(RawCounts counts, ThreadCounts thread) {
        return thread.methods().stream()
                .map(method -> counts.methods().get(method.method()))
                .anyMatch(name -> TIMERS.contains(new MethodKey(name.className(), name.name(), name.descriptor())));
    }

    /** The methods of a pool whose instructions differ from those of another run, the largest difference first. */
    public List<MethodKey> differingFrom(UncountedMethods other, String pool) {
        Map<MethodKey, Long> theirs = other.byPool.getOrDefault(pool, Map.of());
        Map<MethodKey, Long> distance = new TreeMap<>(byPool.getOrDefault(pool, Map.of()));
        // a spinning thread may well do more in the smaller run
        distance.replaceAll((method, instructions) -> Math.abs(instructions - theirs.getOrDefault(method, 0L)));
        return distance.keySet().stream()
                .filter(method -> distance.get(method) > 0)
                .sorted(Comparator.comparing(distance::get, Comparator.reverseOrder()))
                .toList();
    }
}
