package dev.postage.report.verdict;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.LineCosts;
import dev.postage.report.runs.OwnCode;
import java.util.List;
import java.util.Optional;

/**
 * A measured scenario together with its limit checks and its verdict.
 *
 * @param cost what it costs
 * @param baseline its entry in the baseline; empty if no baseline was requested
 * @param build how the JDK's cost differs, if the baseline comes from another platform
 * @param checks every limit that applies, in the order in which limits were set, built-in ones last
 * @param replaced limits of the configuration that the command line overrides
 * @param verdict the verdict
 */
public record Judged(
        Cost cost,
        Optional<Baseline> baseline,
        Optional<OtherBuild> build,
        List<LimitCheck> checks,
        List<ReplacedLimit> replaced,
        Verdict verdict)
        implements ScenarioResult {

    public Judged {
        checks = List.copyOf(checks);
        replaced = List.copyOf(replaced);
    }

    @Override
    public String scenario() {
        return cost.scenario().name();
    }

    /** The same result, with its cost explained by source line. */
    public Judged withLines(LineCosts lines) {
        return new Judged(cost.withLines(lines), baseline, build, checks, replaced, verdict);
    }

    /** The same result as a plain pass if it is an improvement; any other as it is. */
    public Judged withoutImprovement() {
        return verdict instanceof Verdict.Improved ? with(checks, new Verdict.Pass()) : this;
    }

    /** The same cost without a verdict, for a reason that was found after it was judged. */
    public Judged blockedBy(Verdict.Obstacle obstacle) {
        return with(checks, new Verdict.NotComparable(List.of(obstacle)));
    }

    Judged with(List<LimitCheck> otherChecks, Verdict otherVerdict) {
        return new Judged(cost, baseline, build, otherChecks, replaced, otherVerdict);
    }

    /** What the baseline recorded, if the cost is comparable with it. */
    public Optional<Recorded> comparable() {
        return switch (verdict) {
            case Verdict.Pass _, Verdict.Improved _, Verdict.Breach _, Verdict.Undecided _, Verdict.NoBaseline _ ->
                baseline.flatMap(Baseline::entry);
            case Verdict.NotExact _, Verdict.NotComparable _ -> Optional.empty();
        };
    }

    /** Whether the cost passes and has exactly the steady instructions, objects and bytes of its baseline, method by method. */
    public boolean repeatsBaseline() {
        return verdict instanceof Verdict.Pass
                && comparable().filter(recorded -> recorded.agreesWith(cost)).isPresent();
    }

    /**
     * Up to five methods that grew most since the baseline, taking the top one of each metric in turn. After a breach,
     * only the metrics of the broken limits count. Empty if there is no comparable baseline.
     */
    public List<MethodGrowth> grown() {
        if (verdict instanceof Verdict.Breach breach) {
            return breach.grown();
        }
        return diff().map(diff -> Rankings.most(diff.methods(), MethodGrowth::more, diff.rankingMetrics()))
                .orElse(List.of());
    }

    /**
     * After a breach, up to five of the program's own methods that grew, however little and in whichever metric. Empty
     * if {@link #grown()} is, unless the broken limit is on retained memory, which belongs to no method.
     */
    public List<MethodGrowth> grownOwn() {
        boolean explainable = verdict instanceof Verdict.Breach breach && (!grown().isEmpty() || isLeak(breach));
        if (!explainable || comparable().isEmpty()) {
            return List.of();
        }
        OwnCode own = OwnCode.of(cost.runs().fingerprint());
        BaselineDiff diff = diff().orElseThrow();
        List<MethodGrowth> methods = diff.methods().stream()
                .filter(growth -> own.declares(growth.method()))
                .toList();
        // by all metrics, because a method that makes the JDK allocate more grows only in instructions
        return Rankings.most(methods, MethodGrowth::more, diff.rankingMetrics());
    }

    /** The metrics that fell and those that grew since the baseline, whatever the verdict; none if nothing is comparable. */
    public Movement movement() {
        return diff().map(BaselineDiff::movement).orElse(Movement.NONE);
    }

    /** For each metric that {@linkplain #movement() moved}, at most five items that changed most, in either direction. */
    public List<ItemGrowth> changedItems() {
        return diff().map(BaselineDiff::changedItems).orElse(List.of());
    }

    /**
     * The metrics that the baseline limits by default but that this measurement lacks. They do not fail the scenario, so a
     * report has to name them.
     */
    public List<Verdict.Obstacle.UnmeasuredMetric> skippedDefaults() {
        return comparable().stream()
                .flatMap(recorded -> recorded.limitedBeyond(cost.metrics()).stream())
                .map(metric -> Verdict.Obstacle.UnmeasuredMetric.of(metric, cost.uncountedMetrics()))
                .toList();
    }

    /** The changes since the baseline; empty if there is no comparable baseline. */
    public Optional<Changes> changes() {
        return comparable().map(recorded -> Changes.between(recorded, cost));
    }

    /**
     * The methods that changed most since the baseline, in either direction, by each metric. Empty if there is no
     * comparable baseline.
     *
     * @param most the maximum number of methods per metric
     */
    public List<MethodGrowth> changed(int most) {
        return diff().map(diff -> Rankings.movedByEach(diff.methods(), MethodGrowth::more, diff.rankingMetrics(), most))
                .orElse(List.of());
    }

    private Optional<BaselineDiff> diff() {
        return comparable().map(recorded -> new BaselineDiff(recorded, cost));
    }

    private static boolean isLeak(Verdict.Breach breach) {
        return breach.broken().stream().anyMatch(check -> check.metric().type().isRetained());
    }
}
