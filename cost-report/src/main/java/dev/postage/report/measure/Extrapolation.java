package dev.postage.report.measure;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets a run within the {@link RunBudget} explain a cost that was counted in longer ones. Its result is scaled up, and is only used if
 * it then matches that cost, which it does not if the cost sets in later or comes from a rare message.
 *
 * @param steady the cost to explain
 * @param deliveries how many it covers
 */
record Extrapolation(Counts steady, long deliveries) {
    /** Messages often differ by a few instructions, if only in the digits of their number. */
    private static final int INSTRUCTIONS_DIVISOR = 10_000;

    /** If the full run would take minutes, a rough explanation is better than none. */
    private static final int ROUGH_DIVISOR = 100;

    /** Collections grow in steps, so the holders of a leak match less closely. */
    private static final int LEAK_TOLERANCE_DIVISOR = 5;

    static Extrapolation of(Cost cost) {
        return new Extrapolation(
                cost.figures().steady(),
                cost.figures().messages() / cost.runs().fingerprint().operationsPerDelivery());
    }

    /** The values of N to try first, shortest first. Unlike a cost, its lines can be read from a single message. */
    List<Long> shorterLengths() {
        List<Long> lengths = new ArrayList<>(RunBudget.shorterLengths(effort(), deliveries));
        if (deliveries > 1 && RunBudget.length(effort(), RunBudget.FEW) == RunBudget.FEWEST) {
            lengths.addFirst(1L);
        }
        return lengths;
    }

    /**
     * The values of N to try first for heap dumps. Their runs are as quick as counting runs, and a few messages are not
     * enough to show which objects accumulate.
     */
    List<Long> shorterLengthsForLeaks() {
        return shorterLengths().stream()
                .filter(length -> length >= RunBudget.FEW && isFarOver())
                .toList();
    }

    /** The counts of a few deliveries, as if there had been all. */
    Counts scaled(Counts counts, long few) {
        return counts.map(value -> value / few * deliveries + value % few * deliveries / few);
    }

    /** Whether scaled counts match the cost in each metric that has lines. */
    boolean isMatchedBy(Counts scaled, List<MetricId> metrics) {
        return metrics.stream()
                .filter(metric -> metric.type().coversWholeRuns())
                .allMatch(metric -> Math.abs(metric.of(scaled) - metric.of(steady)) <= tolerance(metric));
    }

    /**
     * Whether scaled counts match the steady cost in what makes the messages expensive. A cheap metric may still
     * differ, as it does when a list grows in steps.
     */
    boolean isMatchedInEffortBy(Counts scaled) {
        long allowed = RunBudget.effort(steady) / ROUGH_DIVISOR;
        return isMatchedBy(scaled, List.of(Metric.INSTRUCTIONS))
                && Math.abs(RunBudget.effort(scaled) - RunBudget.effort(steady)) <= allowed;
    }

    private long tolerance(MetricId metric) {
        long amount = Math.abs(metric.of(steady));
        if (isFarOver()) {
            return amount / ROUGH_DIVISOR;
        }
        return metric.type() == MetricType.INSTRUCTIONS ? amount / INSTRUCTIONS_DIVISOR : 0;
    }

    /** Whether scaled holders account for the retained memory. */
    boolean isMatchedBy(Leaks scaled) {
        long retained = steady.extra(MetricType.RETAINED_BYTES.key()) + steady.extra(MetricType.RETAINED_DIRECT.key());
        long held = scaled.holders().stream()
                .mapToLong(holder -> holder.bytes() + holder.directBytes())
                .sum();
        return Math.abs(held - retained) < retained / LEAK_TOLERANCE_DIVISOR;
    }

    /** Whether the full run would take minutes. */
    boolean isFarOver() {
        return RunBudget.isFarOver(effort(), deliveries);
    }

    private long effort() {
        return RunBudget.effort(steady) / deliveries;
    }
}
