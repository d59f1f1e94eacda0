package dev.postage.report.document;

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
import dev.postage.report.document.Certainty.Sameness;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.runs.ByteCheck;
import dev.postage.report.runs.Libraries;
import dev.postage.report.runs.Run;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts judged scenarios into a document. */
final class DocumentBuilder {
    private final Judged judged;
    private final Cost cost;

    private DocumentBuilder(Judged judged) {
        this.judged = judged;
        this.cost = judged.cost();
    }

    static ReportDocument document(Report report) {
        Map<String, String> common = CommonFingerprint.of(
                report.judged().stream().map(DocumentBuilder::fingerprint).toList());
        return new ReportDocument(
                ReportDocument.SCHEMA,
                report.exitCode().code(),
                common,
                report.results().stream().map(result -> entry(result, common)).toList(),
                report.surcharges().stream().map(DocumentBuilder::surplus).toList(),
                Optional.empty(),
                List.of(),
                List.of());
    }

    private static Map<String, String> fingerprint(Judged judged) {
        Map<String, String> entries =
                new TreeMap<>(judged.cost().runs().fingerprint().entries());
        entries.keySet().removeAll(List.of(Libraries.VERSIONS, Libraries.PACKAGES));
        return entries;
    }

    private static ReportDocument.Entry entry(ScenarioResult result, Map<String, String> common) {
        return result instanceof Judged judged
                ? new DocumentBuilder(judged).measured(common)
                : new ReportDocument.Failure(result.scenario(), ((Failed) result).reason());
    }

    private static ReportDocument.Surplus surplus(Surcharge surcharge) {
        return new ReportDocument.Surplus(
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
                cost.runs().upper().coverage(),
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
                cost.runs().all().stream().map(DocumentBuilder::run).toList(),
                Amounts.steady(cost.figures()),
                cost.cold(),
                cost.owners(),
                cost.coldOwners(),
                Costs.HandedOver.of(cost.runs()));
    }

    private static Costs.RunTotals run(Run run) {
        ByteCheck window = run.measuredBytes();
        return new Costs.RunTotals(
                run.n(),
                run.seen(),
                run.deliveries(),
                run.whole().total(),
                run.window().map(tally -> new Costs.Window(tally.total(), window.allocated(), window.madeByVm())),
                run.bytes().allocated(),
                run.bytes().madeByVm(),
                run.threads());
    }

    private Certainty certainty() {
        return new Certainty(
                cost.exact(),
                proof(cost.exactness().comparison(), cost.linearity()),
                // the JSON has no word for a scenario without an expectation, which may vary too
                cost.scenario().expectation() == Expectation.EXACT ? Expectation.EXACT : Expectation.VARIES,
                cost.repeats().stream()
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
        boolean sameStarts =
                cost.repeats().stream().map(Figures::cold).distinct().count() == 1;
        boolean repeated = cost.exactness() instanceof Exactness.Identical;
        return new Certainty.Proof(
                comparison.measurements(),
                comparison.jvms(),
                comparison.deliveries(),
                Optional.of(Sameness.of(sameStarts))
                        .filter(same -> cost.repeats().size() > 1),
                comparison.run(),
                comparison.controlled(),
                linearity.map(proved -> Sameness.of(repeated)),
                linearity
                        .map(proved -> cost.runs().all().stream().map(Run::n).toList())
                        .orElse(List.of()),
                linearity,
                comparison.middle(),
                cost.windows());
    }

    private Judgement judgement() {
        Verdict verdict = judged.verdict();
        return new Judgement(
                word(verdict),
                judged.baseline().map(this::earlier),
                judged.checks(),
                judged.replaced(),
                verdict instanceof Verdict.Breach breach ? Optional.of(breach.grown()) : Optional.empty(),
                verdict instanceof Verdict.Breach breach ? breach.types() : List.of(),
                verdict.obstacles(),
                judged.grownOwn());
    }

    private Judgement.Earlier earlier(Baseline baseline) {
        Optional<Figures> figures = baseline.entry().map(Recorded::figures);
        return new Judgement.Earlier(
                baseline.name(), figures.map(Amounts::steady), figures.map(Figures::cold), judged.build(), false);
    }

    private static Word word(Verdict verdict) {
        if (verdict instanceof Verdict.Pass) {
            return Word.PASS;
        }
        if (verdict instanceof Verdict.Improved) {
            return Word.IMPROVED;
        }
        if (verdict instanceof Verdict.Breach) {
            return Word.BREACH;
        }
        if (verdict instanceof Verdict.NoBaseline) {
            return Word.NO_BASELINE;
        }
        // the JSON has no separate word for an undecided verdict
        return verdict instanceof Verdict.NotComparable ? Word.NOT_COMPARABLE : Word.NOT_EXACT;
    }
}
