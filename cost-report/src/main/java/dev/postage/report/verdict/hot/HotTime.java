package dev.postage.report.verdict.hot;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MetricDiff;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.time.Prices;
import dev.postage.report.runs.time.Work;
import java.util.Map;

/** Estimates the time of a hot method's calls, in picoseconds. */
final class HotTime {
    /** The percentage by which a sample that depends on timing must move before it counts. */
    private static final int TIMING_PERCENT = 5;

    private HotTime() {}

    /** The time of the hot method at both commits. */
    static MetricDiff of(HotSample sample) {
        MethodCost before = sample.before();
        MethodCost after = sample.after();
        return new MetricDiff(timeOf(before), before.calls(), timeOf(after), after.calls());
    }

    /**
     * Estimates the time of a method's calls. A method's instructions are not counted by kind. A field access costs
     * about as much as the average one.
     */
    private static long timeOf(MethodCost cost) {
        Counts total = cost.total();
        Map<Work, Long> work = Map.of(
                Work.FIELD, total.instructions(),
                Work.OBJECT, total.blocks(),
                Work.ALLOCATED_BYTE, total.bytes(),
                Work.STACK_FRAME, total.extra(MethodCost.STACK_FRAMES));
        return Math.round(1000 * Prices.shipped().of(work) / cost.calls()) * cost.calls();
    }

    /**
     * What a sample adds to the time over all tests. Swapping the commits only changes the sign, so a commit and its
     * revert cannot both add time. Noise, another mix of calls and error handling count for nothing.
     */
    static long added(HotSample sample) {
        if (!hasMoved(sample) || 2 * sample.throwingCalls() > sample.after().calls()) {
            return 0;
        }
        MetricDiff time = of(sample);
        long byMean = Math.round(time.addedPerCall()) * time.commonCalls();
        long byTotal = time.added();
        return byMean > 0 ? Math.max(0, Math.min(byMean, byTotal)) : Math.min(0, Math.max(byMean, byTotal));
    }

    private static boolean hasMoved(HotSample sample) {
        int percent = sample.dependsOnTiming() ? TIMING_PERCENT : NoiseThresholds.JITTER_PERCENT;
        return MetricId.standard().stream()
                .map(metric -> sample.diff().in(metric::of))
                .anyMatch(cost ->
                        100 * Math.abs(cost.addedPerCall()) > percent * Math.min(cost.meanBefore(), cost.meanAfter()));
    }
}
