package dev.postage.report.baseline;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MessageCosts;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.RunMetadata;
import dev.postage.report.runs.TimeEstimate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Creates the baseline entry for a newly measured cost. */
final class EntryFactory {
    private EntryFactory() {}

    static Recorded of(Cost cost) {
        boolean varies = cost.scenario().expectation() == Expectation.VARIES
                && cost.stability().repeats().size() > 1;
        RunMetadata metadata = cost.runs()
                .metadata()
                .with(new RunMetadata.Markers(/* converted= */ false, varies, /* strict= */ false, Optional.empty()));
        RecordedScope scope = new RecordedScope(
                withCompiledCode(withNamedMethods(metadata, cost), cost),
                Recorded.CoverageSize.of(cost.runs()),
                Set.of());
        RecordedBreakdown breakdown = new RecordedBreakdown(
                cost.methods(),
                cost.breakdown().types(),
                TimeEstimate.pricesId(),
                cost.lines().recorded(),
                cost.messages().map(MessageCosts::kept),
                Map.of());
        Spread spread = varies ? spreadOfRepeats(cost) : spreadOfJvms(cost);
        List<DefaultLimit> limits = DefaultProfiles.limits(metadata, cost.metrics(), cost.spread());
        return new Recorded(cost.figures(), spread, cost.scaling(), breakdown, scope, limits);
    }

    private static RunMetadata withCompiledCode(RunMetadata metadata, Cost cost) {
        return cost.compiled()
                .map(code -> metadata.with(code.stored().addedTo(metadata.fingerprint())))
                .orElse(metadata);
    }

    /** A file lists the methods of libraries only by package, so it could not show which of them ran. */
    private static RunMetadata withNamedMethods(RunMetadata metadata, Cost cost) {
        Fingerprint conditions = metadata.fingerprint();
        if (!conditions.inside().orElse("").contains(" ")) {
            return metadata;
        }
        String ran = String.join(" ", conditions.insideAmong(cost.methods().keySet()));
        return ran.isEmpty() ? metadata : metadata.with(conditions.with(Map.of(Fingerprint.INSIDE_RAN, ran)));
    }

    private static Spread spreadOfRepeats(Cost cost) {
        List<Figures> repeats = cost.stability().repeats();
        List<Counts> values =
                new ArrayList<>(List.of(cost.spread().lowest(), cost.spread().highest()));
        repeats.forEach(repeat -> values.add(repeat.steady()));
        Spread all = Spread.of(values);
        return new Spread(all.lowest(), all.highest(), repeats.size());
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
