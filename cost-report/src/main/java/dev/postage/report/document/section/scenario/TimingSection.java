package dev.postage.report.document.section.scenario;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Sides;
import dev.postage.report.document.text.JitFindings;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.RangeFormatter;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import dev.postage.report.result.Timing.Comparison;
import dev.postage.report.result.Timing.Range;
import dev.postage.report.result.Timing.Side;
import dev.postage.report.runs.TimeEstimate;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The second opinion: measured time and really allocated bytes beside the counts. Empty without {@code --timed}. */
public final class TimingSection {
    /** Elapsed and processor time must differ by this factor for both to be shown. */
    private static final BigDecimal NOTABLE_RATIO = new BigDecimal("1.1");

    private final Measured measured;
    private final Side now;
    private final Optional<Comparison> comparison;
    private final Table table = Table.light();

    private TimingSection(Measured measured, Side now, Optional<Comparison> comparison) {
        this.measured = measured;
        this.now = now;
        this.comparison = comparison;
    }

    public static Section of(Result report) {
        Content content = new Content();
        for (Timing timing : report.rows().timings()) {
            report.measured(timing.scenario())
                    .ifPresent(measured -> content.subsection(
                            measured.name(), scenario(measured, timing, Sides.of(report, measured))));
        }
        if (report.rows().timings().stream().anyMatch(timing -> timing.now().isPresent())) {
            content.gap().paragraph(scope(report.rows().timings()));
        }
        return content.toSection("Second opinion", Tone.STRONG, Prominence.FINDING)
                .withRemark("timed with the full JIT");
    }

    private static Content scenario(Measured measured, Timing timing, Sides sides) {
        Content content = new Content();
        timing.now().ifPresent(now -> content.add(new TimingSection(measured, now, timing.comparison()).table(sides)));
        List<String> warnings = new ArrayList<>(timing.notes());
        timing.now().ifPresent(now -> warnings.addAll(now.caveats()));
        List<String> earlier = new ArrayList<>();
        timing.comparison().ifPresent(both -> earlier.addAll(both.before().caveats()));
        earlier.removeAll(warnings);
        earlier.forEach(caveat -> warnings.add("Old version: " + caveat));
        return content.items(Tone.PLAIN, JitFindings.of(measured, timing))
                .items(Tone.WARNING, warnings)
                .items(
                        Tone.PLAIN,
                        timing.now().map(TimingSection::method).stream().toList());
    }

    private static String method(Side side) {
        return "In brackets: 95 % confidence intervals from " + side.sampling().pairs()
                + " pairs of JVMs, after a warm-up of "
                + Numbers.whole(side.sampling().warmUpMessages()) + " messages.";
    }

    private static String scope(List<Timing> timings) {
        boolean inside = timings.stream().anyMatch(Timing::inside);
        return "Measured figures cover all threads of the whole program"
                + (inside ? ", not only the --inside methods" : "") + ". They never decide a verdict.";
    }

    private Table table(Sides sides) {
        table.header().text("per message");
        if (comparison.isPresent()) {
            table.header().numbers(measured.judgement().baselineName(), sides.now(), "ratio");
        } else {
            table.header().numbers("now");
        }
        counted("instructions, counted", Metric.INSTRUCTIONS, "");
        MetricId.parse(TimeEstimate.LABEL).ifPresent(time -> counted("time, estimated", time, " ns"));
        timed("processor time, measured", side -> RangeFormatter.time(side.processorNs()), Comparison::processorRatio);
        if (elapsedDiffers(now)
                || comparison.filter(both -> elapsedDiffers(both.before())).isPresent()) {
            timed("elapsed time, measured", side -> RangeFormatter.time(side.elapsedNs()), Comparison::elapsedRatio);
        }
        counted("bytes, counted", Metric.BYTES, "");
        timed(
                "bytes, really allocated",
                side -> RangeFormatter.bytes(side.bytes()),
                both -> both.bytesRatio().filter(_ -> !both.before().allocatesNothing()));
        return table;
    }

    private void counted(String label, MetricId metric, String unit) {
        if (!measured.steady().has(metric)) {
            return;
        }
        Amount amount = measured.steady().of(metric);
        Table.Row row = table.row().text(label);
        if (comparison.isEmpty()) {
            row.numbers(Numbers.cost(amount) + unit);
            return;
        }
        Optional<Amount> before =
                measured.before().filter(amounts -> amounts.has(metric)).map(amounts -> amounts.of(metric));
        row.numbers(
                before.map(old -> Numbers.cost(old) + unit).orElse(""),
                Numbers.cost(amount) + unit,
                before.map(Numbers::value)
                        .filter(old -> old.signum() > 0)
                        .map(old -> Numbers.value(amount).divide(old, 2, RoundingMode.HALF_UP))
                        .map(BigDecimal::toPlainString)
                        .orElse(""));
    }

    private void timed(String label, Function<Side, String> figure, Function<Comparison, Optional<Range>> ratio) {
        Table.Row row = table.row().text(label);
        comparison.ifPresent(both -> row.numbers(figure.apply(both.before())));
        row.numbers(figure.apply(now));
        comparison.ifPresent(
                both -> row.numbers(ratio.apply(both).map(RangeFormatter::ratio).orElse("")));
    }

    private static boolean elapsedDiffers(Side side) {
        return exceeds(side.elapsedNs(), side.processorNs()) || exceeds(side.processorNs(), side.elapsedNs());
    }

    private static boolean exceeds(Range one, Range other) {
        return one.mean().compareTo(other.mean().multiply(NOTABLE_RATIO)) > 0
                && one.low().compareTo(other.high()) > 0;
    }
}
