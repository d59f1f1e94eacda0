package dev.postage.report.result;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.report.cost.Loop;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.Redaction;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.MethodGrowth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A measured scenario.
 *
 * @param name of the scenario
 * @param loop the layer that delivers the messages, if the scenario is one of several that differ only in that
 * @param group the name that those scenarios share
 * @param costs what messages cost
 * @param certainty whether the numbers are the same every time
 * @param judgement the verdict and the limits
 * @param causes the methods and types that make up the cost
 * @param coverage of the largest run
 * @param fingerprint the stored entries that not all scenarios share; {@link Rows#metadata} gives their meaning
 * @param fresh details that explain the result; empty in JSON that an earlier release wrote
 * @param metricDetails the items of the metrics, how the metrics moved, and which are missing
 * @param sourceLines the cost by source line, if that was measured
 * @param scaling how the cost grows with the size of a message, if the scenario has sizes
 */
public record Measured(
        String name,
        Optional<Loop> loop,
        Optional<String> group,
        @JsonUnwrapped Costs costs,
        @JsonUnwrapped Certainty certainty,
        @JsonUnwrapped Judgement judgement,
        @JsonUnwrapped Causes causes,
        Coverage coverage,
        Map<String, String> fingerprint,
        @JsonProperty("details") Optional<Fresh> fresh,
        @JsonUnwrapped MetricDetails metricDetails,
        Optional<SourceLines> sourceLines,
        Optional<SizeDetails> scaling)
        implements Result.Entry {
    private static final int MAX_GROWN = 5;

    public Measured {
        fingerprint = Redaction.entries(fingerprint);
    }

    /** A copy in which the baseline has this name. */
    Measured against(String baseline) {
        return with(judgement.against(baseline), metricDetails);
    }

    Measured with(Judgement other, MetricDetails details) {
        return with(other, details, sourceLines);
    }

    Measured with(Judgement other, MetricDetails details, Optional<SourceLines> lines) {
        return new Measured(
                name,
                loop,
                group,
                costs,
                certainty,
                other,
                causes,
                coverage,
                fingerprint,
                fresh,
                details,
                lines,
                scaling);
    }

    /** A copy for a merged report, whose scenarios share other entries. */
    Measured renamed(String unique, Map<String, String> ownEntries) {
        return new Measured(
                unique,
                loop,
                group,
                costs,
                certainty,
                judgement,
                causes,
                coverage,
                ownEntries,
                fresh,
                metricDetails,
                sourceLines,
                scaling);
    }

    /** Whether it is a test with {@code @MessageCost}. Advice for it names no command line. */
    public boolean comesFromTest() {
        // without the property, only the name can tell
        return fresh.flatMap(Fresh::test).orElseGet(() -> name.matches("(?s).*\\S#\\D.*"));
    }

    /** Messages that the steady differences cover. */
    public long messages() {
        return costs.messages();
    }

    /** What one message costs. */
    public Amounts steady() {
        return costs.steady();
    }

    /** The metrics that were measured, the standard ones first. */
    public List<MetricId> metrics() {
        return costs.steady().metrics();
    }

    /** The verdict. */
    public Word verdict() {
        return judgement.verdict().given(judgement.limits());
    }

    /** What a message cost in the baseline, if the two are comparable. */
    public Optional<Amounts> before() {
        boolean incomparable = judgement.verdict() == Word.NOT_COMPARABLE || judgement.verdict() == Word.NOT_EXACT;
        return judgement
                .baseline()
                .filter(_ -> !incomparable)
                .flatMap(Judgement.Earlier::steady)
                .filter(before -> Stream.of(Metric.values())
                        .allMatch(metric -> before.of(metric).messages()
                                == costs.steady().of(metric).messages()));
    }

    /** The run with the most messages; with {@code --prove}, the additional run. */
    public Costs.RunTotals largest() {
        return costs.runs().getLast();
    }

    /** The two runs whose difference is the steady cost, the larger one last. */
    public List<Costs.RunTotals> compared() {
        List<Costs.RunTotals> runs = costs.runs();
        int end = certainty.proof().proving().linearity().isPresent() ? Math.max(2, runs.size() - 1) : runs.size();
        return runs.subList(end - 2, end);
    }

    /** After a breach, the source lines that caused it. */
    public Culprits culprits() {
        return sourceLines.map(SourceLines::culprits).orElse(Culprits.NONE);
    }

    /** The methods that grew most since the baseline; after a breach, in the metrics of the broken limits. */
    public List<MethodGrowth> grown() {
        return judgement
                .grown()
                .methods()
                .or(() -> fresh.map(Fresh::grown))
                .orElseGet(() -> causes.changedMethods().stream()
                        .flatMap(List::stream)
                        .filter(MethodGrowth::grew)
                        .limit(MAX_GROWN)
                        .toList());
    }

    /** After a breach, the program's own methods that grew; empty if {@link #grown()} shows them all. */
    public List<MethodGrowth> grownOwn() {
        return grown().containsAll(judgement.grown().ownMethods())
                ? List.of()
                : judgement.grown().ownMethods();
    }
}
