package dev.postage.report.baseline;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.TimeEstimate;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Creates the baseline entry for a newly measured cost. */
final class EntryFactory {
    private EntryFactory() {}

    static Recorded of(Cost cost) {
        boolean varies = cost.scenario().expectation() == Expectation.VARIES
                && cost.repeats().size() > 1;
        Fingerprint conditions = cost.runs().fingerprint();
        return new Recorded(
                cost.figures(),
                Recorded.CoverageSize.of(cost.runs()),
                varies ? conditions.with(Map.of(Fingerprint.EXPECT, "varies")) : conditions,
                cost.methods(),
                cost.types(),
                varies ? spreadOfRepeats(cost) : spreadOfJvms(cost),
                DefaultProfiles.limits(conditions, cost.metrics(), cost.spread()),
                TimeEstimate.pricesId(),
                cost.lines().recorded(),
                cost.scaling(),
                Set.of());
    }

    private static Spread spreadOfRepeats(Cost cost) {
        Spread spread = cost.spread();
        Spread all = Spread.of(Stream.concat(
                        cost.repeats().stream().map(Figures::steady), Stream.of(spread.lowest(), spread.highest()))
                .toList());
        return new Spread(all.lowest(), all.highest(), cost.repeats().size());
    }

    private static Spread spreadOfJvms(Cost cost) {
        Spread spread = cost.spread();
        boolean onlyBuiltInsVary =
                !spread.affectsExactness() && !spread.lowest().equals(spread.highest());
        // in a baseline, several JVMs mean that the standard metrics were taken from the middle of the runs
        return onlyBuiltInsVary && cost.exactness().comparison().middle().isEmpty()
                ? new Spread(spread.lowest(), spread.highest(), 1)
                : spread;
    }
}
