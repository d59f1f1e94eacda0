package dev.postage.report.verdict;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.Optional;

/**
 * What one method costs, in the baseline and now.
 *
 * @param method the method itself, callees excluded
 * @param before its steady difference in the baseline, over all messages; zero for a new method
 * @param now its steady difference now, over as many messages
 * @param earlier what it was called in the baseline, where that was something else
 */
public record MethodGrowth(MethodKey method, Counts before, Counts now, Optional<MethodKey> earlier) {

    /** A method that bears the name it had. */
    public MethodGrowth(MethodKey method, Counts before, Counts now) {
        this(method, before, now, Optional.empty());
    }

    /** How much more it costs, over all messages; single metrics may have shrunk. */
    public Counts more() {
        return now.minus(before);
    }

    /** Whether it costs more in any metric. */
    public boolean grew() {
        return more().any(growth -> growth > 0);
    }
}
