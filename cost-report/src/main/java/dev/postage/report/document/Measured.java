package dev.postage.report.document;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.postage.report.cost.Loop;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.runs.Coverage;
import dev.postage.report.verdict.MethodGrowth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A measured scenario.
 *
 * @param name of the scenario
 * @param loop what carries the messages, if it is one of several loops that differ in nothing else
 * @param group the name that these loops share
 * @param costs what messages cost
 * @param certainty whether the numbers are the same every time
 * @param judgement what is to be said of them
 * @param causes the methods and types behind them
 * @param coverage of the largest run
 * @param fingerprint entries that not all scenarios share, by name
 * @param fresh details that explain the result; empty in JSON that an earlier release wrote
 */
public record Measured(
        String name,
        @JsonInclude(Include.NON_ABSENT) Optional<Loop> loop,
        @JsonInclude(Include.NON_ABSENT) Optional<String> group,
        @JsonUnwrapped Costs costs,
        @JsonUnwrapped Certainty certainty,
        @JsonUnwrapped Judgement judgement,
        @JsonUnwrapped Causes causes,
        Coverage coverage,
        Map<String, String> fingerprint,

        @JsonProperty("details") @JsonInclude(Include.NON_ABSENT)
        Optional<Fresh> fresh)
        implements ReportDocument.Entry {
    private static final int MOST_GROWN = 5;

    /** The same with another name for the baseline. */
    Measured against(String baseline) {
        return new Measured(
                name, loop, group, costs, certainty, judgement.against(baseline), causes, coverage, fingerprint, fresh);
    }

    /** Whether it is a test with {@code @MessageCost}, which is named {@code Class#method}. Advice for it names no command line. */
    public boolean comesFromTest() {
        return name.contains("#");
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

    /** The verdict in a word. */
    public Word verdict() {
        return judgement.verdict();
    }

    /** What a message cost in the baseline, where the numbers may be held against it. */
    public Optional<Amounts> before() {
        boolean doubtful = judgement.verdict() == Word.NOT_COMPARABLE || judgement.verdict() == Word.NOT_EXACT;
        return judgement
                .baseline()
                .filter(baseline -> !doubtful)
                .flatMap(Judgement.Earlier::steady)
                .filter(before -> Stream.of(Metric.values())
                        .allMatch(metric -> before.of(metric).messages()
                                == costs.steady().of(metric).messages()));
    }

    /** The run with the most messages; of a proof the further one. */
    public Costs.RunTotals largest() {
        return costs.runs().get(costs.runs().size() - 1);
    }

    /** The two runs whose difference is the steady cost, the larger one last. */
    public List<Costs.RunTotals> compared() {
        List<Costs.RunTotals> runs = costs.runs();
        int end = certainty.proof().linearity().isPresent() ? Math.max(2, runs.size() - 1) : runs.size();
        return runs.subList(end - 2, end);
    }

    /** Methods that grew most against the baseline, of a breach in what the broken limits are on. */
    public List<MethodGrowth> grown() {
        return judgement
                .grownMethods()
                .or(() -> fresh.map(Fresh::grown))
                .orElseGet(() -> causes.changedMethods().stream()
                        .flatMap(List::stream)
                        .filter(MethodGrowth::grew)
                        .limit(MOST_GROWN)
                        .toList());
    }

    /** The program's own methods that grew, of a breach; empty where {@link #grown()} shows them all. */
    public List<MethodGrowth> grownOwn() {
        return grown().containsAll(judgement.grownOwnMethods()) ? List.of() : judgement.grownOwnMethods();
    }
}
