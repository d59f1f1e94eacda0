package dev.postage.report.baseline;

import static dev.postage.report.runs.NoiseThresholds.BUILT_IN_NOISE_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.CERTAIN_CHANGE_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.CLEAR_TIME_PERCENT;
import static dev.postage.report.runs.NoiseThresholds.LARGE_CHANGE_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.LIMIT_FLOOR_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.RARE_EVENT_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.SLOWER_MACHINE_FACTOR;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.NoiseThresholds;
import dev.postage.report.runs.ServiceRow;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.time.Work;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether two entries differ by more than noise. Built-in metrics can move further than the spread of a few
 * JVMs on one machine suggests.
 */
final class Noise {
    /** The work that a thread does each time it runs out of messages. */
    private static final Set<Work> POLLING = Set.of(Work.PARK, Work.SYSTEM_CALL);

    private Noise() {}

    /** Implements {@link Recorded#movedTo}. */
    static int direction(Recorded earlier, Recorded later, Measure measure) {
        if (isClearlyBelow(later, earlier, measure)) {
            return -1;
        }
        return isClearlyBelow(earlier, later, measure) ? 1 : 0;
    }

    private static boolean isClearlyBelow(Recorded lower, Recorded higher, Measure measure) {
        if (measure.id().type().isBackground()) {
            return new BackgroundChange(lower, higher, measure).isCertain();
        }
        long gap = higher.lowest(measure).difference() - lower.highest(measure).difference();
        return gap - PooledLocks.growth(lower, higher, measure.id())
                        > Math.max(width(lower, measure), width(higher, measure))
                && !explains(lower, higher, measure);
    }

    private static long width(Recorded entry, Measure measure) {
        return entry.highest(measure).difference() - entry.lowest(measure).difference();
    }

    /**
     * Whether noise could explain the gap between the entries. It never explains counts that JVMs reproduce exactly.
     */
    private static boolean explains(Recorded lower, Recorded higher, Measure measure) {
        MetricId metric = measure.id();
        if (isServiceNoise(lower, higher, measure) || isPipelined(lower, higher, metric)) {
            return true;
        }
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
        long noise = Math.max(
                BUILT_IN_NOISE_PERCENT * expected / 100, over(lower.figures().messages(), metric));
        return higher.lowest(measure).difference() - expected <= noise && !isCertain(lower, higher, measure);
    }

    /** If a client sends without waiting for each answer, its round trips can be anything up to its writes. */
    private static boolean isPipelined(Recorded lower, Recorded higher, MetricId metric) {
        return metric.type() == MetricType.SOCKET_ROUND_TRIPS
                && lower.spread().width(metric) + higher.spread().width(metric) > 0;
    }

    /** A service's spread comes from one JVM, and the metrics that its rows do not limit follow the timing of its threads. */
    private static boolean isServiceNoise(Recorded lower, Recorded higher, Measure measure) {
        if (ServiceRow.of(lower.fingerprint()).isEmpty() || measure.id().type().onRequest()) {
            return false;
        }
        long base = lower.highest(measure).difference();
        long gap = higher.lowest(measure).difference() - base;
        boolean ofTimers = measure.id() instanceof Metric
                && base + gap <= SLOWER_MACHINE_FACTOR * base
                && !ServiceRow.of(lower.fingerprint()).orElseThrow().isEndpoint();
        return ofTimers
                || 100 * gap <= NoiseThresholds.SINGLE_JVM_NOISE_PERCENT * base
                || lower.defaultLimits().stream()
                        .noneMatch(limit -> limit.metric().equals(measure.id()));
    }

    /** Work that moved into native code without a price has only left the estimate, not the program. */
    private static boolean isClearlyFaster(Recorded lower, Recorded higher, Measure time) {
        double most = higher.lowest(time).difference() * (100.0 - CLEAR_TIME_PERCENT) / 100;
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
        if (metric.type().isRetained() || metric.type().isWaiting() || gap <= CERTAIN_CHANGE_FACTOR * widths) {
            return false;
        }
        // a buffer that grows once in a run can add about a byte per message
        boolean whole = metric.type() != MetricType.BYTES_DIRECT
                && CERTAIN_CHANGE_FACTOR * widths < messages
                && (gap + widths) % messages <= widths;
        return whole || (base > over(messages, metric) && LARGE_CHANGE_DIVISOR * gap > base);
    }

    static Amount highestExpected(Recorded entry, Measure measure) {
        Amount highest = entry.highest(measure);
        if (measure.id().type().isBackground()) {
            return new Amount(new BackgroundChange(entry, entry, measure).highestExpected(entry), highest.messages());
        }
        long polling = entry.spread().width(measure.id()) > 0 ? polling(entry, measure) : 0;
        return new Amount(highest.difference() + (SLOWER_MACHINE_FACTOR - 1) * polling, highest.messages());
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
                .map(limit -> limit.floor().multiply(BigDecimal.valueOf(messages)))
                .map(floor -> floor.longValue() / LIMIT_FLOOR_DIVISOR)
                .findFirst()
                .orElse(messages / RARE_EVENT_DIVISOR);
    }
}
