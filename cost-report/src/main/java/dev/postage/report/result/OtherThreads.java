package dev.postage.report.result;

import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Owners;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Middle;
import dev.postage.report.runs.RunSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The threads that work during the messages but are not counted.
 *
 * @param pools the busiest first
 */
public record OtherThreads(List<Pool> pools) {
    /**
     * The metrics of operations that cost far more than their instructions, which are all that a baseline limits on
     * other threads.
     */
    private static final Set<String> EXPENSIVE = Set.of(
            "bytes.direct", "socket.roundtrips", "socket.connections", "file.syncs", "sql.statements", "http.calls");

    /**
     * Threads whose names differ only in numbers.
     *
     * @param name with {@code #} for each number
     * @param work an estimate of the standard and requested metrics, and of expensive operations, over all messages
     * @param busiestMethod the one with the most instructions of its own; outside the JDK, if possible
     */
    public record Pool(String name, Counts work, Optional<MethodKey> busiestMethod) {}

    /** Empty if they do no more than housekeeping. */
    static Optional<OtherThreads> of(Cost cost) {
        if (!cost.metrics().contains(BackgroundCost.METRIC)) {
            return Optional.empty();
        }
        List<Pool> pools = work(cost).entrySet().stream()
                .map(pool -> new Pool(
                        pool.getKey(), notable(pool.getValue(), cost), busiestMethod(cost.runs(), pool.getKey())))
                .sorted(Comparator.comparing(Pool::work, Counts.BY_COST.reversed()))
                .toList();
        return pools.isEmpty() ? Optional.empty() : Optional.of(new OtherThreads(pools));
    }

    /** Leaves out what fewer than half the messages do, such as heartbeats. */
    private static Counts notable(Counts work, Cost cost) {
        Counts expensive = work.builtInPart()
                .filter(label -> EXPENSIVE.contains(label)
                        && 2 * work.extra(label) >= cost.figures().messages());
        return work.exactPart().positivePart().plus(expensive);
    }

    /** The pools that are busy in every JVM. If most of the work is elsewhere, as with random names, those of one JVM are added. */
    private static Map<String, Counts> work(Cost cost) {
        Map<String, Counts> pools = new TreeMap<>(cost.busyOthers());
        long named = pools.values().stream().mapToLong(Counts::instructions).sum();
        if (named < cost.steady(BackgroundCost.METRIC).difference() / 2) {
            cost.runs().upper().middle().map(Middle::others).ifPresent(pools::putAll);
        }
        return pools;
    }

    private static Optional<MethodKey> busiestMethod(RunSet runs, String pool) {
        List<MethodKey> methods = runs.upper()
                .activity()
                .elsewhere()
                .differingFrom(runs.lower().activity().elsewhere(), pool);
        Owners owners = Owners.standard();
        return methods.stream()
                .filter(method -> !owners.ownerOf(method.className()).equals(Owners.JDK))
                .findFirst()
                .or(() -> methods.stream().findFirst());
    }
}
