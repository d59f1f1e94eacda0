package dev.postage.report.verdict.cause;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;

/**
 * What a changed method or library costs in all runs of one row. A method includes its lambdas and callees, and a
 * library only its own code.
 *
 * @param now its {@link MethodCost#basis} and its calls
 * @param growth how much more that is than at the base, as far as is known
 * @param mostGrowth the most that it can be; larger only against a saved baseline
 * @param entriesBefore how often the row called it at the base
 * @param before its cost and entries at the base; in a saved baseline, those of the whole suite
 * @param callFactor how many times as often it is entered as at the base; infinite if it was not
 * @param asksForMore whether its edit can have given a library more to do
 */
record ChangeCost(
        CodeChange change,
        MethodCost now,
        Counts growth,
        Counts mostGrowth,
        long entriesBefore,
        Counts before,
        double callFactor,
        boolean asksForMore) {
    /** What a library asks of the JDK is not measured, so its own growth stands for this many times as much. */
    private static final int LIBRARY_FACTOR = 5;

    /** The growth that it accounts for. */
    double added(MetricId metric) {
        return Math.max(0, metric.of(growth)) * (isLibrary() ? LIBRARY_FACTOR : 1.0);
    }

    /** The part of that growth which remains if it is called no more often than at the base. */
    double addedAtSameCalls(MetricId metric) {
        return Math.max(0, added(metric) - metric.of(now.total()) * (1 - 1 / Math.max(1, callFactor)));
    }

    ChangeCost atMost() {
        return new ChangeCost(change, now, mostGrowth, mostGrowth, entriesBefore, before, callFactor, asksForMore);
    }

    boolean isLibrary() {
        return change.kind() == CodeChange.Kind.LIBRARY;
    }

    long instructions() {
        return now.total().instructions();
    }

    /**
     * Whether its cost is part of another changed method's. A method that is new to the row must have such a caller.
     */
    boolean isWithin(ChangeCost caller) {
        return !isLibrary()
                && !caller.isLibrary()
                && caller.instructions() > instructions()
                && (entriesBefore == 0 || 5 * caller.now.spentIn(change.key()) >= 4 * instructions());
    }

    /** Whether the row ran it before, and each call now costs more. */
    boolean costsMorePerCall(MetricId metric) {
        CostPerCall earlier =
                new CostPerCall((double) (metric.of(now.total()) - metric.of(growth)), (double) entriesBefore);
        return entriesBefore > 0
                && CostPerCall.of(now.total(), metric, MethodCost.ENTRIES)
                        .exceeds(earlier, 1 + NoiseThresholds.JITTER_PERCENT / 100.0);
    }
}
