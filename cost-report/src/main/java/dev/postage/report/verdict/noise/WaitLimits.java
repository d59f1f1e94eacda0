package dev.postage.report.verdict.noise;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.ThreadTotals;
import java.math.BigDecimal;
import java.util.Map;

/** The default limits on waits leave room for timers and idle polls. Waits that repeat in every JVM need none. */
public final class WaitLimits {
    private static final int REPEATABLE_PERCENT = 5;

    /** A thread that runs fewer instructions than this for each message may only be a timer. */
    private static final int IDLE_INSTRUCTIONS = 50;

    private WaitLimits() {}

    /** Whether the metric counts waits, and the threads that do the work wait more than noise can explain. */
    public static boolean grewRepeatably(MetricId metric, Recorded before, Cost cost) {
        if (!metric.type().isWaiting()) {
            return false;
        }
        Measure measure = Measure.steady(metric);
        long expected = before.highestExpected(measure).difference();
        long growth = cost.lowest(measure).difference() - ofIdleThreads(metric, cost) - expected;
        long spreads = before.spread().width(metric) + cost.spread().width(metric);
        return growth > NoiseThresholds.CERTAIN_CHANGE_FACTOR * spreads && growth > expected * REPEATABLE_PERCENT / 100;
    }

    /** The limit that such growth breaks, however few messages have it. */
    public static DefaultLimit strict(MetricId metric) {
        return new DefaultLimit(metric, BigDecimal.valueOf(REPEATABLE_PERCENT), BigDecimal.ZERO);
    }

    /** A timer ticks equally often in all JVMs on one machine, but more often on a slower one. */
    private static long ofIdleThreads(MetricId metric, Cost cost) {
        RunSet runs = cost.runs();
        if (runs.fingerprint().inside().isPresent() || runs.oneJvm()) {
            // all that is counted then belongs to a message
            return 0;
        }
        long busy = Math.min(
                IDLE_INSTRUCTIONS * runs.messages(), cost.figures().steady().instructions() / 2);
        long waits = 0;
        for (Map.Entry<String, ThreadTotals> thread :
                runs.upper().activity().totals().entrySet()) {
            ThreadTotals earlier = runs.lower().activity().totals().get(thread.getKey());
            Counts steady = thread.getValue().counts().minus(earlier == null ? Counts.ZERO : earlier.counts());
            if (thread.getValue().included() && steady.instructions() < busy) {
                waits += Math.max(0, metric.of(steady));
            }
        }
        return waits;
    }
}
