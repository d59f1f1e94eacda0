package dev.postage.report.baseline;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.time.Work;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Knows how far the built-in metrics of unchanged code can move beyond the spread that a few JVMs on one machine show. */
final class Noise {
    /** How many times slower another machine may be. Its idle threads time out that much more often per message. */
    private static final int SLOWER_MACHINE = 3;

    private static final int PERCENT = 5;

    /** A change is clear of a spread that is this many times smaller, and large if the metric is less than this many times larger. */
    private static final int MARGIN = 10;

    /** The share of a default limit's floor that counts as noise. */
    private static final BigDecimal SHARE_OF_FLOOR = new BigDecimal("0.25");

    /** The noise per message of a metric without a default limit. */
    private static final BigDecimal WITHOUT_FLOOR = new BigDecimal("0.1");

    /** The work that a thread does each time it runs out of messages. */
    private static final Set<Work> POLLING = Set.of(Work.PARK, Work.SYSTEM_CALL);

    private Noise() {}

    /** Whether chance may be all that puts one entry above the other. Never for counts that JVMs reproduce exactly. */
    static boolean explains(Recorded lower, Recorded higher, Measure measure) {
        MetricId metric = measure.id();
        if (metric.type().isTime()) {
            return !isClearlyFaster(lower, higher, measure);
        }
        if (!metric.type().isBuiltIn() || (isExact(lower, metric) && isExact(higher, metric))) {
            return false;
        }
        if (metric.type() == MetricType.WAIT_MICROS && !higher.waitsRegularly()) {
            return true;
        }
        long expected = highestExpected(lower, measure).difference();
        long noise = Math.max(PERCENT * expected / 100, over(lower.figures().messages(), metric));
        return higher.lowest(measure).difference() - expected <= noise && !isCertain(lower, higher, measure);
    }

    /** Work that moved into native code without a price has only left the estimate, not the program. */
    private static boolean isClearlyFaster(Recorded lower, Recorded higher, Measure time) {
        double most = higher.lowest(time).difference() * (100.0 - Recorded.CLEAR_TIME_PERCENT) / 100;
        long moreUnpriced = quantity(lower, Work.UNPRICED) - quantity(higher, Work.UNPRICED);
        return highestExpected(lower, time).difference() <= most
                && 2 * moreUnpriced < lower.figures().messages();
    }

    private static long quantity(Recorded entry, Work work) {
        return TimeEstimate.quantities(entry.figures().steady()).getOrDefault(work, 0L);
    }

    /**
     * Whether the change dwarfs both spreads, and is nothing that a rare event such as a heartbeat could add to every JVM alike:
     * either it is a whole number per message, or a large share of a metric that is well above zero.
     */
    private static boolean isCertain(Recorded lower, Recorded higher, Measure measure) {
        MetricId metric = measure.id();
        long messages = lower.figures().messages();
        long base = lower.highest(measure).difference();
        long gap = higher.lowest(measure).difference() - base;
        long widths = lower.spread().width(metric) + higher.spread().width(metric);
        if (metric.type().isRetained() || metric.type().isWaiting() || gap <= MARGIN * widths) {
            return false;
        }
        boolean whole = MARGIN * widths < messages && (gap + widths) % messages <= widths;
        return whole || (base > over(messages, metric) && MARGIN * gap > base);
    }

    static Amount highestExpected(Recorded entry, Measure measure) {
        Amount highest = entry.highest(measure);
        long polling = entry.spread().width(measure.id()) > 0 ? polling(entry, measure) : 0;
        return new Amount(highest.difference() + (SLOWER_MACHINE - 1) * polling, highest.messages());
    }

    /** The part of a measure that may come from threads that look for work and find none. */
    private static long polling(Recorded entry, Measure measure) {
        if (measure.id().type().isTime()) {
            Map<Work, Long> work = TimeEstimate.quantities(entry.figures().steady());
            work.keySet().retainAll(POLLING);
            return measure.id().of(TimeEstimate.of(work));
        }
        return measure.id().type().isWaiting() ? entry.highest(measure).difference() : 0;
    }

    /** Whether the entry gives no reason to think that another JVM would count anything else. */
    static boolean isExact(Recorded entry, MetricId metric) {
        return !metric.type().isRetained()
                && entry.spread().width(metric) == 0
                && !entry.spread().affectsExactness();
    }

    /** The largest change over this many messages that can be noise, however small the metric is. */
    static long over(long messages, MetricId metric) {
        return DefaultLimit.current(List.of(metric)).stream()
                .map(limit -> limit.floor().multiply(SHARE_OF_FLOOR))
                .findFirst()
                .orElse(WITHOUT_FLOOR)
                .multiply(BigDecimal.valueOf(messages))
                .longValue();
    }
}
