package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.EntryRules;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.SizeCosts;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.RetainedMemory;
import dev.postage.report.runs.TimeEstimate;
import dev.postage.report.runs.time.Work;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the verdicts of baselines that predate a kind of work, by checking limits on time at the prices of their day.
 * Direct buffers were free then, and a virtual thread cost as much as a platform thread. Likewise, the stale entries of
 * weak maps counted as retained.
 *
 * @param missing by how much the priced work of a cost differs from what its baseline would record; usually zero
 * @param assumed the same for the baseline's own work,  as far as the cost suggests
 * @param stale the retained memory that the cost leaves out, and its baseline would record
 */
record LegacyPricing(Counts missing, Counts assumed, Counts stale) {

    static LegacyPricing of(Optional<Recorded> before, Cost cost) {
        Counts stale = before.filter(entry -> EntryRules.of(entry).retainsStaleEntries())
                                .isPresent()
                        && cost.metrics().stream()
                                .anyMatch(metric -> metric.type().isRetained())
                ? RetainedMemory.ofStaleEntries(cost.runs())
                : Counts.ZERO;
        return before.filter(entry -> entry.figures().metrics().stream().anyMatch(it -> it.type() == MetricType.TIME))
                .map(entry -> between(entry, cost.figures(), stale))
                .orElse(new LegacyPricing(Counts.ZERO, Counts.ZERO, stale));
    }

    private static LegacyPricing between(Recorded entry, Figures now, Counts stale) {
        EntryRules rules = EntryRules.of(entry);
        long bytes = rules.pricesDirectBuffers() ? 0 : quantity(now, Work.DIRECT_BUFFER_BYTE);
        long virtual = rules.pricesVirtualThreads() ? 0 : quantity(now, Work.VIRTUAL_THREAD_START);
        long replaced = Math.max(0, quantity(entry.figures(), Work.THREAD_START) - quantity(now, Work.THREAD_START));
        return new LegacyPricing(correction(bytes, virtual), correction(bytes, virtual > 0 ? replaced : 0), stale);
    }

    private static Counts correction(long directBytes, long virtualThreads) {
        return TimeEstimate.of(Map.of(
                Work.DIRECT_BUFFER_BYTE, directBytes,
                Work.VIRTUAL_THREAD_START, virtualThreads,
                Work.THREAD_START, -virtualThreads));
    }

    private static long quantity(Figures figures, Work work) {
        return TimeEstimate.quantities(figures.steady()).getOrDefault(work, 0L);
    }

    /** The cost to check limits against. */
    Cost removedFrom(Cost cost) {
        if (missing.equals(Counts.ZERO) && stale.equals(Counts.ZERO)) {
            return cost;
        }
        Figures all = cost.figures();
        // subtracting a rounded price could leave a nanosecond behind
        Counts priced = missing.equals(Counts.ZERO)
                ? all.steady()
                : TimeEstimate.repriced(all.steady().minus(missing));
        Counts steady = priced.plus(stale);
        Counts removed = all.steady().minus(steady);
        Spread range = cost.spread();
        return new Cost(
                        cost.scenario(),
                        new Figures(all.messages(), steady, all.cold(), all.run(), all.metrics()),
                        cost.methods(),
                        cost.types(),
                        cost.owners(),
                        cost.coldOwners(),
                        cost.exactness(),
                        cost.linearity(),
                        cost.runs(),
                        cost.repeats(),
                        new Spread(
                                range.lowest().minus(removed), range.highest().minus(removed), range.jvms()),
                        Optional.empty(),
                        List.of(),
                        LineCosts.NONE,
                        SizeCosts.NONE)
                .withSizes(cost.sizes());
    }

    /** The baseline to show next to the whole cost. It assumes today's direct buffers and platform threads. */
    Baseline addedTo(Baseline baseline) {
        return baseline instanceof Baseline.Present present && !assumed.equals(Counts.ZERO)
                ? new Baseline.Present(present.name(), present.recorded().shiftedBy(assumed))
                : baseline;
    }
}
