package dev.postage.report.verdict.hot;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.time.Prices;
import dev.postage.report.runs.time.Work;
import java.util.Map;
import java.util.stream.Stream;

/** Estimates the time of a hot method's calls, in picoseconds. */
final class HotTime {
    /** The percentage by which a sample that depends on timing must move before it counts. */
    private static final int TIMING_PERCENT = 5;

    private HotTime() {}

    /** A method's instructions are not counted by kind. A field access costs about as much as the average one. */
    static long perCall(MethodCost cost) {
        Counts total = cost.total();
        Map<Work, Long> work = Map.of(
                Work.FIELD, total.instructions(),
                Work.OBJECT, total.blocks(),
                Work.ALLOCATED_BYTE, total.bytes(),
                Work.STACK_FRAME, total.extra(MethodCost.STACK_FRAMES));
        return Math.round(1000 * Prices.shipped().of(work) / cost.calls());
    }

    /**
     * What a sample adds to the time over all tests. Swapping the commits only changes the sign, so a commit and its
     * revert cannot both add time. Noise, another mix of calls and error handling count for nothing.
     */
    static long added(HotSample sample) {
        long before = perCall(sample.before());
        long after = perCall(sample.after());
        long byMean = (after - before)
                * Math.min(sample.before().calls(), sample.after().calls());
        long byTotal = after * sample.after().calls() - before * sample.before().calls();
        if (!hasMoved(sample) || 2 * sample.throwingCalls() > sample.after().calls()) {
            return 0;
        }
        return byMean > 0 ? Math.max(0, Math.min(byMean, byTotal)) : Math.min(0, Math.max(byMean, byTotal));
    }

    private static boolean hasMoved(HotSample sample) {
        int percent = sample.dependsOnTiming() ? TIMING_PERCENT : NoiseThresholds.JITTER_PERCENT;
        return Stream.of(Metric.INSTRUCTIONS, Metric.BLOCKS, Metric.BYTES).anyMatch(metric -> {
            double before = (double) metric.of(sample.before().total())
                    / sample.before().calls();
            double after =
                    (double) metric.of(sample.after().total()) / sample.after().calls();
            return 100 * Math.abs(after - before) > percent * Math.min(before, after);
        });
    }
}
