package dev.postage.report.verdict.cause;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.code.CodeChange;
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
 */
record ChangeCost(CodeChange change, MethodCost now, Counts growth, Counts mostGrowth, long entriesBefore) {
    /** What a library asks of the JDK is not measured, so its own growth stands for this many times as much. */
    private static final int LIBRARY_FACTOR = 5;

    /** The growth that it accounts for. */
    double added(MetricId metric) {
        return Math.max(0, metric.of(growth)) * (isLibrary() ? LIBRARY_FACTOR : 1.0);
    }

    ChangeCost atMost() {
        return new ChangeCost(change, now, mostGrowth, mostGrowth, entriesBefore);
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
        double before = (double) metric.of(now.total()) - metric.of(growth);
        return entriesBefore > 0
                && metric.of(now.total()) * (double) entriesBefore
                        > before * entries() * (1 + NoiseThresholds.JITTER_PERCENT / 100.0);
    }

    long entries() {
        return now.total().extra(MethodCost.ENTRIES);
    }
}
