package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.MetricId;
import dev.postage.report.verdict.ItemGrowth;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.LargeGrowth;
import dev.postage.report.verdict.Movement;
import dev.postage.report.verdict.ScenarioOnPlatform;
import dev.postage.report.verdict.Verdict;
import dev.postage.report.verdict.accept.Acceptance;
import dev.postage.report.verdict.overall.ScenarioNotices;
import dev.postage.report.verdict.platform.PlatformEffect;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a scenario's metrics consist of, how they moved, and which of them are missing. JSON of earlier releases has none of it.
 *
 * @param peers socket options and measured waiting times; empty if the messages used no connection
 * @param items the largest parts of each metric that has any, in descending order
 * @param uncounted why metrics are missing from the result, by label
 * @param movement the metrics that fell or grew by more than they vary; empty if none did
 * @param grownItems after a breach, the items that grew most in the metrics of the broken limits
 * @param changedItems the items that changed most in the metrics that moved
 * @param skippedDefaults metrics that the baseline limits by default but that were not measured
 * @param time what the estimate of time consists of; empty if there is none
 * @param otherThreads where {@code background.instructions} ran; empty if no uncounted thread is busy
 * @param otherPlatform present if the baseline comes from another platform
 * @param notices large growth that breaks no limit
 * @param acceptances the causes of its growth, in a comparison of commits
 * @param changedLibraries after a breach, the changes to libraries that may have caused it, the likeliest first
 * @param peak present if the peak memory was measured
 * @param singleMessages present if the messages differ, or could not be compared one by one
 * @param compiledCode present if {@code compiled.bytes} is known
 */
public record MetricDetails(
        Optional<PeerDetails> peers,
        @OmittedIfEmpty List<ItemCost> items,
        @JsonProperty("uncountedMetrics") @OmittedIfEmpty Map<String, String> uncounted,
        Optional<Movement> movement,
        @OmittedIfEmpty List<ItemGrowth> grownItems,
        @OmittedIfEmpty List<ItemGrowth> changedItems,
        @OmittedIfEmpty List<MetricId> skippedDefaults,
        @JsonProperty("estimatedTime") Optional<TimeDetails> time,
        Optional<OtherThreads> otherThreads,
        Optional<PlatformEffect> otherPlatform,
        @OmittedIfEmpty List<LargeGrowth> notices,
        @OmittedIfEmpty List<Acceptance> acceptances,
        @OmittedIfEmpty List<JarChange> changedLibraries,
        Optional<PeakDetails> peak,
        Optional<MessageDetails> singleMessages,
        Optional<CompiledDetails> compiledCode) {

    static MetricDetails of(Judged judged) {
        Figures figures = judged.cost().figures();
        return new MetricDetails(
                PeerDetails.of(judged),
                ItemCost.largest(figures.metrics(), figures.steady(), figures.messages(), judged.comparable()),
                judged.cost().uncountedMetrics(),
                Optional.of(judged.movement()).filter(movement -> !movement.equals(Movement.NONE)),
                judged.verdict() instanceof Verdict.Breach breach ? breach.items() : List.of(),
                judged.changedItems(),
                metrics(judged.skippedDefaults()),
                TimeDetails.of(judged),
                OtherThreads.of(judged.cost()),
                ScenarioOnPlatform.of(judged).map(ScenarioOnPlatform::effect),
                ScenarioNotices.notices(judged),
                List.of(),
                JarChanges.suspectsOfBreach(judged),
                PeakDetails.of(judged.cost()),
                MessageDetails.of(judged),
                CompiledDetails.of(judged));
    }

    MetricDetails with(List<Acceptance> causes) {
        return new MetricDetails(
                peers,
                items,
                uncounted,
                movement,
                grownItems,
                changedItems,
                skippedDefaults,
                time,
                otherThreads,
                otherPlatform,
                notices,
                causes,
                changedLibraries,
                peak,
                singleMessages,
                compiledCode);
    }

    static List<MetricId> metrics(List<Verdict.Obstacle.UnmeasuredMetric> unmeasured) {
        return unmeasured.stream()
                .map(each -> MetricId.parse(each.metric()).orElseThrow())
                .distinct()
                .toList();
    }

    /** The busy pools of uncounted threads, the busiest first. */
    public List<OtherThreads.Pool> otherPools() {
        return otherThreads.map(OtherThreads::pools).orElse(List.of());
    }

    /** Whether the metric fell or grew by more than it varies. */
    public boolean moved(MetricId metric) {
        return movement.filter(
                        both -> both.lower().contains(metric) || both.higher().contains(metric))
                .isPresent();
    }
}
