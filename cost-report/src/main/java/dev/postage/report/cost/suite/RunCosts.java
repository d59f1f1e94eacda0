package dev.postage.report.cost.suite;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.Counts;

/**
 * The cost of one or more runs of a test or listener.
 *
 * @param runs how many; at least 1, except in {@link #NONE}
 * @param total the sum of all runs, with the items of its metrics
 * @param lowest the minimum of each metric in a single run
 * @param highest the maximum of each metric in a single run
 */
public record RunCosts(long runs, Counts total, Counts lowest, Counts highest) {

    /** The first runs of a row that already existed in the earlier of two snapshots. */
    public static final RunCosts NONE = new RunCosts(0, Counts.ZERO, Counts.ZERO, Counts.ZERO);

    /** These runs with a lower total, but the same extremes. */
    RunCosts without(Counts part) {
        return new RunCosts(runs, total.minus(part), lowest, highest);
    }

    /** The mean cost of a run. */
    public Amount mean(MetricId metric) {
        return new Amount(metric.of(total), Math.max(1, runs));
    }

    /** @throws ArithmeticException if a sum exceeds 64 bits */
    RunCosts plus(RunCosts other) {
        if (runs == 0 || other.runs == 0) {
            return runs == 0 ? other : this;
        }
        return new RunCosts(
                runs + other.runs,
                total.plus(other.total),
                lowest.combine(other.lowest, Math::min),
                highest.combine(other.highest, Math::max));
    }
}
