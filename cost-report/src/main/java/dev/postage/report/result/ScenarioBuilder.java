package dev.postage.report.result;

import dev.postage.report.baseline.Baseline;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.Expectation;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Linearity;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Phase;
import dev.postage.report.cost.Scenario;
import dev.postage.report.cost.Surcharge;
import dev.postage.report.result.Certainty.Sameness;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.runs.ByteCheck;
import dev.postage.report.runs.Libraries;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.StoredMetadata;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts judged scenarios into the rows of a result. */
final class ScenarioBuilder {
    private final Judged judged;
    private final Cost cost;

    private ScenarioBuilder(Judged judged) {
        this.judged = judged;
        this.cost = judged.cost();
    }

    static Rows rows(Report report) {
        Map<String, String> common = CommonFingerprint.of(
                report.judged().stream().map(ScenarioBuilder::fingerprint).toList());
        return new Rows(
                common,
                report.results().stream().map(result -> entry(result, common)).toList(),
                report.surcharges().stream().map(ScenarioBuilder::surplus).toList(),
                List.of(),
                List.of());
    }

    private static Map<String, String> fingerprint(Judged judged) {
        Map<String, String> entries = StoredMetadata.write(judged.cost().runs().metadata());
        entries.keySet().removeAll(List.of(Libraries.VERSIONS, Libraries.PACKAGES));
        return entries;
    }

    private static Result.Entry entry(ScenarioResult result, Map<String, String> common) {
        return switch (result) {
            case Judged judged -> new ScenarioBuilder(judged).measured(common);
            case Failed failed -> new Result.Failure(failed.scenario(), failed.reason());
        };
    }

    private static Result.Surplus surplus(Surcharge surcharge) {
        return new Result.Surplus(
                surcharge.upper().scenario().name(),
                surcharge.lower().scenario().name(),
                Amounts.each(surcharge.metrics(), surcharge::amount));
    }

    private Measured measured(Map<String, String> common) {
        Optional<Scenario.Placement> placement = cost.scenario().placement();
        return new Measured(
                judged.scenario(),
                placement.map(Scenario.Placement::loop),
                placement.map(Scenario.Placement::group),
                costs(),
                certainty(),
                judgement(),
                new CausesBuilder(judged).causes(),
                cost.runs().upper().scope().coverage(),
                CommonFingerprint.without(fingerprint(judged), common),
                Optional.of(Fresh.of(judged)),
                MetricDetails.of(judged),
                SourceLines.of(judged),
                SizeDetails.of(judged));
    }

    private Costs costs() {
        return new Costs(
                cost.runs().fingerprint().unit(),
                cost.figures().messages(),
                cost.runs().all().stream().map(ScenarioBuilder::run).toList(),
                Amounts.steady(cost.figures()),
                cost.cold(),
                cost.breakdown().owners(),
                cost.breakdown().coldOwners(),
                Costs.HandedOver.of(cost.runs()));
    }

    private static Costs.RunTotals run(Run run) {
        ByteCheck window = run.measuredBytes();
        return new Costs.RunTotals(
                new Costs.RunSize(run.n(), run.seen(), run.n()),
                run.whole().total(),
                run.window().map(tally -> new Costs.Window(tally.total(), window.allocated(), window.madeByVm())),
                run.bytes().allocated(),
                run.bytes().madeByVm(),
                run.activity().totals());
    }

    private Certainty certainty() {
        return new Certainty(
                cost.exact(),
                proof(cost.exactness().comparison(), cost.stability().linearity()),
                // the JSON has no word for a scenario without an expectation, which may vary too
                cost.scenario().expectation() == Expectation.EXACT ? Expectation.EXACT : Expectation.VARIES,
                cost.stability().repeats().stream()
                        .map(figures -> new Certainty.Repeat(Amounts.steady(figures), figures.cold(), figures.run()))
                        .toList(),
                spread(),
                cost.disturbances());
    }

    private Optional<Certainty.Range> spread() {
        return cost.spread().lowest().equals(cost.spread().highest())
                ? Optional.empty()
                : Optional.of(new Certainty.Range(
                        Amounts.each(cost.metrics(), metric -> cost.lowest(new Measure(Phase.STEADY, metric))),
                        Amounts.each(cost.metrics(), metric -> cost.highest(new Measure(Phase.STEADY, metric))),
                        cost.spread().jvms()));
    }

    private Certainty.Proof proof(Exactness.Comparison comparison, Optional<Linearity> linearity) {
        boolean sameStarts = cost.stability().repeats().stream()
                        .map(Figures::cold)
                        .distinct()
                        .count()
                == 1;

        return new Certainty.Proof(
                comparison.measurements(),
                comparison.jvms(),
                comparison.deliveries(),
                Optional.of(Sameness.of(sameStarts))
                        .filter(_ -> cost.stability().repeats().size() > 1),
                comparison.run(),
                comparison.controlled(),
                proving(linearity),
                comparison.middle(),
                cost.windows());
    }

    private Certainty.Proving proving(Optional<Linearity> linearity) {
        if (linearity.isEmpty()) {
            return new Certainty.Proving(Optional.empty(), List.of(), linearity);
        }
        Sameness repeated = Sameness.of(cost.exactness() instanceof Exactness.Identical);
        return new Certainty.Proving(
                Optional.of(repeated), cost.runs().all().stream().map(Run::n).toList(), linearity);
    }

    private Judgement judgement() {
        Verdict verdict = judged.verdict();
        return new Judgement(
                word(verdict).given(judged.checks()),
                judged.baseline().map(this::earlier),
                judged.checks(),
                judged.replaced(),
                grown(),
                verdict.obstacles());
    }

    private Judgement.Grown grown() {
        if (judged.verdict() instanceof Verdict.Breach breach) {
            return new Judgement.Grown(Optional.of(breach.grown()), breach.types(), judged.grownOwn());
        }
        return new Judgement.Grown(Optional.empty(), List.of(), judged.grownOwn());
    }

    private Judgement.Earlier earlier(Baseline baseline) {
        Optional<Figures> figures = baseline.entry().map(Recorded::figures);
        return new Judgement.Earlier(
                baseline.name(), figures.map(Amounts::steady), figures.map(Figures::cold), judged.build(), false);
    }

    private static Word word(Verdict verdict) {
        return switch (verdict) {
            case Verdict.Pass _ -> Word.PASS;
            case Verdict.Improved _ -> Word.IMPROVED;
            case Verdict.Breach _ -> Word.BREACH;
            case Verdict.NoBaseline _ -> Word.NO_BASELINE;
            case Verdict.NotComparable _ -> Word.NOT_COMPARABLE;
            // the JSON has no separate word for an undecided verdict
            case Verdict.NotExact _, Verdict.Undecided _ -> Word.NOT_EXACT;
        };
    }
}
