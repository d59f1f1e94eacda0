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
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether two baseline entries differ by more than noise in one measure.
 *
 * <p>Each entry has a range, from the lowest to the highest value that its JVMs counted. A difference is only real if
 * the <i>gap</i> between the two ranges is larger than the wider range, and no known source of noise explains it. Those
 * sources are the timing of a service's threads, pipelined requests, small changes in the time estimate, and built-in
 * metrics that vary, which can move further than a few JVMs on one machine suggest. Background work has its own rule,
 * in {@link BackgroundChange}.
 *
 * @param lower the entry that is assumed to cost less
 * @param higher the entry that is assumed to cost more
 */
record Noise(Recorded lower, Recorded higher, Measure measure) {
    /** The work that a thread does each time it runs out of messages. */
    private static final Set<Work> POLLING = Set.of(Work.PARK, Work.SYSTEM_CALL);

    /** Implements {@link Recorded#movedTo}. */
    static int direction(Recorded earlier, Recorded later, Measure measure) {
        if (new Noise(later, earlier, measure).isExceeded()) {
            return -1;
        }
        return new Noise(earlier, later, measure).isExceeded() ? 1 : 0;
    }

    /** Whether the lower entry is clearly below the higher one. */
    private boolean isExceeded() {
        if (measure.id().type().isBackground()) {
            return new BackgroundChange(lower, higher, measure).isCertain();
        }
        return gap() - PooledLocks.growth(lower, higher, measure.id()) > Math.max(width(lower), width(higher))
                && !explainsGap();
    }

    /** The highest value of the lower entry, over all messages. */
    private long base() {
        return lower.highest(measure).difference();
    }

    /** How far the lowest value of the higher entry is above {@link #base}. */
    private long gap() {
        return higher.lowest(measure).difference() - base();
    }

    private long width(Recorded entry) {
        return entry.highest(measure).difference() - entry.lowest(measure).difference();
    }

    /** The sum of the widths of both entries' spreads. */
    private long spreads() {
        return lower.spread().width(measure.id()) + higher.spread().width(measure.id());
    }

    /**
     * Whether noise could explain the gap between the entries. It never explains counts that JVMs reproduce exactly.
     */
    private boolean explainsGap() {
        MetricId metric = measure.id();
        if (isServiceNoise() || isPipelined()) {
            return true;
        }
        if (metric.type().isTime()) {
            return !isClearlyFaster();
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
        return higher.lowest(measure).difference() - expected <= noise && !isCertain();
    }

    /**
     * Whether the measure is the round trips of a pipelining client. If a client sends without waiting for each answer,
     * its round trips can be anything up to its writes.
     */
    private boolean isPipelined() {
        return measure.id().type() == MetricType.SOCKET_ROUND_TRIPS && spreads() > 0;
    }

    /**
     * Whether the gap is noise in a row of a service. Its spread comes from only one JVM, so a small gap proves
     * nothing, and the metrics without a default limit depend on the timing of its threads.
     */
    private boolean isServiceNoise() {
        MetricId metric = measure.id();
        Optional<ServiceRow> row = lower.metadata().serviceRow();
        if (row.isEmpty() || metric.type().onRequest()) {
            return false;
        }
        boolean ofTimers =
                metric instanceof Metric && !row.get().isEndpoint() && base() + gap() <= SLOWER_MACHINE_FACTOR * base();
        return ofTimers
                || 100 * gap() <= NoiseThresholds.SINGLE_JVM_NOISE_PERCENT * base()
                || lower.defaultLimits().stream().map(DefaultLimit::metric).noneMatch(metric::equals);
    }

    /**
     * Whether the estimated time is clearly lower. It does not count if work has moved into native code that has no
     * price, because that work has only left the estimate, not the program.
     */
    private boolean isClearlyFaster() {
        double most = higher.lowest(measure).difference() * (100.0 - CLEAR_TIME_PERCENT) / 100;
        long moreUnpriced = lower.quantity(Work.UNPRICED) - higher.quantity(Work.UNPRICED);
        return highestExpected(lower, measure).difference() <= most
                && 2 * moreUnpriced < lower.figures().messages();
    }

    /**
     * Whether the gap is far larger than both spreads, and cannot come from a rare event that affects every JVM alike,
     * such as a heartbeat. It must be either a whole number per message, or a large share of a metric that is well
     * above zero.
     */
    private boolean isCertain() {
        MetricId metric = measure.id();
        long messages = lower.figures().messages();
        long gap = gap();
        long widths = spreads();
        if (metric.type().isRetained() || metric.type().isWaiting() || gap <= CERTAIN_CHANGE_FACTOR * widths) {
            return false;
        }
        // a buffer that grows once in a run can add about a byte per message
        boolean whole = metric.type() != MetricType.BYTES_DIRECT
                && CERTAIN_CHANGE_FACTOR * widths < messages
                && (gap + widths) % messages <= widths;
        return whole || (base() > over(messages, metric) && LARGE_CHANGE_DIVISOR * gap > base());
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

    /** Whether every JVM can be expected to count the same value of a metric as the entry has. */
    static boolean isExact(Recorded entry, MetricId metric) {
        return !metric.type().isRetained()
                && entry.spread().width(metric) == 0
                && !entry.spread().affectsExactness();
    }

    /** The largest change over this many messages that can be noise, however small the metric is. */
    static long over(long messages, MetricId metric) {
        List<DefaultLimit> limits = DefaultLimit.current(List.of(metric));
        if (limits.isEmpty()) {
            return messages / RARE_EVENT_DIVISOR;
        }
        return limits.getFirst().floor().multiply(BigDecimal.valueOf(messages)).longValue() / LIMIT_FLOOR_DIVISOR;
    }
}
