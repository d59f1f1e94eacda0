package dev.postage.report.verdict;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.Optional;

/**
 * What one method costs, in the baseline and now.
 *
 * @param method the method itself, callees excluded
 * @param before its steady difference in the baseline, over all messages; zero for a new method
 * @param now its steady difference now, over the same number of messages
 * @param earlier its name in the baseline, if it has been renamed
 */
public record MethodGrowth(MethodKey method, Counts before, Counts now, Optional<MethodKey> earlier) {

    /** How much more it costs, over all messages; individual metrics may be negative. */
    public Counts more() {
        return now.minus(before);
    }

    /** Whether it costs more in any metric. */
    public boolean grew() {
        return more().any(growth -> growth > 0);
    }
}
