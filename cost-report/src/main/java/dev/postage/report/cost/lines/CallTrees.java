package dev.postage.report.cost.lines;

import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.MethodKey;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The call trees of a cost. Each is {@link CallSites#NONE} unless it was measured.
 *
 * @param methods the steady cost of the methods that have lines; empty unless their tree is complete
 * @param earlier the trees of the version that the cost is compared with; empty for a saved baseline
 */
public record CallTrees(
        CallSites steady, CallSites cold, Optional<Map<MethodKey, MethodCost>> methods, Optional<CallTrees> earlier) {
    /** No tree was measured. */
    public static final CallTrees NONE =
            new CallTrees(CallSites.NONE, CallSites.NONE, Optional.empty(), Optional.empty());

    /** The growth of the steady or the cold tree; empty unless both versions have it. */
    public Optional<CallGrowth> growth(Function<CallTrees, CallSites> phase) {
        CallSites now = phase.apply(this);
        return earlier.map(phase)
                .filter(before -> !before.sites().isEmpty() && !now.sites().isEmpty())
                .map(before -> new CallGrowth(before, now));
    }
}
