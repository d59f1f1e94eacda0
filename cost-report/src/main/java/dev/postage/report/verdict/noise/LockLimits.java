package dev.postage.report.verdict.noise;

import dev.postage.report.baseline.DefaultLimit;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.NoiseThresholds;
import java.util.List;
import java.util.Map;

/** Decides when growth in the metrics on shared locks is no sign of more contention. */
public final class LockLimits {
    private static final String TAKEN = MetricType.LOCKS.key();
    private static final String SHARED = MetricType.LOCKS_SHARED.key();
    private static final String WORK = MetricType.LOCKS_INSTRUCTIONS.key();

    /** A lock is rare if fewer than one in this many messages take it. */
    private static final int RARE_DIVISOR = 10;

    private LockLimits() {}

    /** Whether the default limit on a metric applies; true for the metrics that are not about locks. */
    public static boolean apply(MetricId metric, Recorded before, Recorded now) {
        return switch (metric.type()) {
            case LOCKS_SHARED -> !wasSplit(before, now);
            case LOCKS_INSTRUCTIONS -> !grewUnderRareLocks(before, now);
            default -> true;
        };
    }

    /**
     * Without a delivery point, shared locks cannot be told from others. All locks then get their limit, if they have
     * grown by more than timing explains.
     */
    public static List<DefaultLimit> withoutSharedLocks(Recorded before, Recorded now) {
        MetricId locks = MetricId.parse(TAKEN).orElseThrow();
        List<MetricId> counted = now.figures().metricsSharedWith(before.figures());
        if (!counted.contains(locks)
                || counted.stream().anyMatch(metric -> metric.type() == MetricType.LOCKS_SHARED)
                || now.metadata().serviceRow().isPresent()) {
            return List.of();
        }
        long growth =
                now.spread().lowest().extra(TAKEN) - before.spread().highest().extra(TAKEN);
        long spreads = before.spread().width(locks) + now.spread().width(locks);
        if (growth <= NoiseThresholds.CERTAIN_CHANGE_FACTOR * spreads) {
            return List.of();
        }
        DefaultLimit shared = DefaultLimit.current(
                        List.of(MetricId.parse(SHARED).orElseThrow()))
                .getFirst();
        return List.of(new DefaultLimit(locks, shared.percent(), shared.floor()));
    }

    /**
     * Whether a lock was split into several. Striping spreads the same acquisitions and the same work over more locks.
     */
    private static boolean wasSplit(Recorded before, Recorded now) {
        Counts growth = growth(before, now);
        return before.figures().steady().extra(WORK) > 0
                && growth.extra(SHARED) > 0
                && growth.extra(TAKEN) == 0
                && growth.extra(WORK) <= 0;
    }

    /**
     * Whether most of the growth in work under locks is under rare locks. The agent may recognise a rare lock only
     * during the measured messages, and garbage collections decide when.
     */
    private static boolean grewUnderRareLocks(Recorded before, Recorded now) {
        Counts growth = growth(before, now);
        Map<String, Long> takers = Items.of(now.figures().steady(), SHARED);
        long underRare = takers.keySet().stream()
                .filter(lock -> RARE_DIVISOR * takers.get(lock) < now.figures().messages())
                .mapToLong(lock -> growth.extra(Items.key(WORK, lock)))
                .sum();
        return underRare > 0 && 2 * underRare > growth.extra(WORK);
    }

    private static Counts growth(Recorded before, Recorded now) {
        return now.figures().steady().minus(before.figures().steady());
    }
}
