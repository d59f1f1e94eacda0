package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.postage.report.baseline.Baseline;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.Scenario;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.Changes;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.MethodGrowth;
import java.util.List;
import java.util.Optional;

/**
 * Details that explain a scenario's result: how it differs from the baseline, and how its JVMs differ from each other. In JSON
 * this is the property {@code details}.
 *
 * @param grown at most five methods that grew most since the baseline
 * @param otherPlaces the parts of the environment, such as {@code host} or {@code user}, that differ from the baseline's
 * @param baselineFile false if a baseline was requested and its file does not exist
 * @param differing the lowest and highest totals, if the JVMs counted differently
 * @param changes the methods and types that changed most; empty without a comparable baseline
 * @param test whether it is a test with {@code @MessageCost}; empty if the name rules that out, and in JSON of earlier releases
 */
public record Fresh(
        @JsonProperty("grownMethods") List<MethodGrowth> grown,
        @JsonProperty("changedEnvironment") List<String> otherPlaces,
        @JsonProperty("baselineFileExists") boolean baselineFile,
        @JsonProperty("differingTotals") Optional<Range> differing,
        Optional<Changes> changes,
        Optional<Boolean> test) {

    /**
     * The range of totals that several JVMs counted.
     *
     * @param lowest the minimum of each metric
     * @param highest the maximum of each metric
     */
    public record Range(Counts lowest, Counts highest) {}

    static Fresh of(Judged judged) {
        return new Fresh(
                judged.grown(),
                judged.baseline()
                        .flatMap(Baseline::entry)
                        .map(entry -> entry.fingerprint()
                                .otherPlaces(judged.cost().runs().fingerprint()))
                        .orElse(List.of()),
                judged.baseline()
                        .filter(baseline ->
                                baseline instanceof Baseline.Absent absent && absent.missing() == Baseline.Missing.FILE)
                        .isEmpty(),
                judged.cost().exactness() instanceof Exactness.Differing differing
                        ? Optional.of(new Range(differing.lowest(), differing.highest()))
                        : Optional.empty(),
                judged.changes(),
                Optional.of(judged.cost().scenario())
                        .filter(scenario -> scenario.name().contains("#"))
                        .map(Scenario::test));
    }
}
