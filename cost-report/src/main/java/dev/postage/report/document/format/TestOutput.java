package dev.postage.report.document.format;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.ItemCost;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.section.ItemTables;
import dev.postage.report.document.section.LineSections;
import dev.postage.report.document.section.MethodTables;
import dev.postage.report.document.section.UnjudgedSections;
import dev.postage.report.document.text.BaselineNotes;
import dev.postage.report.document.text.ClockNotes;
import dev.postage.report.document.text.Durations;
import dev.postage.report.document.text.ExactnessFormatter;
import dev.postage.report.document.text.FormattedLimitCheck;
import dev.postage.report.document.text.HandoverNotes;
import dev.postage.report.document.text.LibraryNotes;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.TimeNotes;
import dev.postage.report.document.text.UncheckedLimits;
import dev.postage.report.document.text.UncountedMetrics;
import dev.postage.report.document.text.UnitNotes;
import dev.postage.report.document.text.VerdictFormatter;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.LimitCheck.Outcome;
import dev.postage.report.verdict.Verdict.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders the result of one test or scenario as the message of its failure, or as the lines that it prints. */
public final class TestOutput {
    private static final List<String> DEFAULT_SETTINGS =
            List.of("-Duser.language=en", "-Duser.country=US", "-Duser.timezone=UTC", "-Dfile.encoding=UTF-8");

    private TestOutput() {}

    /** Each broken limit, the cost of a message, its causes, and advice for {@code @MessageCost}. Ends with a line feed. */
    public static String render(ReportDocument report) {
        if (!report.failed().isEmpty()) {
            return report.failed().stream()
                    .map(failed -> failed.name() + " could not be measured: " + failed.failure() + "\n")
                    .collect(Collectors.joining());
        }
        List<String> notes = new ArrayList<>();
        for (Measured measured : report.measured()) {
            notes.addAll(HandoverNotes.ofTest(report, measured));
            notes.addAll(LibraryNotes.ofTest(report, measured));
            ExactnessFormatter.variesIn(measured).ifPresent(notes::add);
            ExactnessFormatter.windows(measured).ifPresent(notes::add);
        }
        notes.addAll(ClockNotes.dates(report));
        notes.addAll(ClockNotes.warnings(report, measured -> "-Dpostage.cost=renew"));
        if (any(report, Word.BREACH)) {
            notes.add(
                    "If this cost is intended, update the baseline with -Dpostage.cost=renew and raise any fixed limit"
                            + " in @MessageCost.");
        }
        List<String> nextSteps = report.measured().stream()
                .flatMap(measured -> measured.judgement().obstacles().stream())
                .flatMap(TestOutput::nextStep)
                .distinct()
                .toList();
        // the test's JVM prints this, in a charset of its own
        return Durations.inAscii(write(report, notes)
                .write(new Content().labelled("", nextSteps))
                .text());
    }

    /** Like {@link #render}, for a scenario that a command measured, with advice for the command line. */
    public static String ofScenario(ReportDocument report) {
        List<String> notes = new ArrayList<>(HandoverNotes.notes(report));
        notes.addAll(LibraryNotes.notes(report));
        notes.addAll(ClockNotes.dates(report));
        notes.addAll(ClockNotes.warnings(report));
        ExactnessFormatter.varies(report).ifPresent(notes::add);
        notes.addAll(BaselineNotes.afterBreach(report));
        return write(report, notes).text();
    }

    /** A line that names the old baseline entry that a renamed test was compared with. */
    public static String renamed(String before, boolean passed) {
        return "  Compared with " + PlainText.printable(before)
                + ", which no longer exists and seems to be this test's old name."
                + (passed ? "" : " If this is a different test, record it with -Dpostage.cost=renew.");
    }

    /** A line with the numbers of the baseline entry that a renewal replaces. */
    public static String replaced(String name, Figures before) {
        return "  Replaces " + entry(name, before);
    }

    /** A line with the numbers of the baseline entry of a test that has passed with slightly different ones in a shared JVM. */
    public static String alone(Figures baseline) {
        return "  Those are its counts after other tests in a shared JVM. " + entry("On its own", baseline) + ".";
    }

    /** A line with the numbers of a baseline entry that was removed because its test no longer exists. */
    public static String removed(String name, Figures before) {
        return "Removed from the baselines: " + entry(name, before);
    }

    /**
     * A line with the JVM options for assertions and locale that a test was measured with; empty if they are the defaults.
     *
     * @param needed whether the test failed without them; otherwise they come from its baseline
     */
    public static Optional<String> settings(List<String> options, boolean needed) {
        List<String> unusual = new ArrayList<>(options);
        unusual.removeAll(DEFAULT_SETTINGS);
        return unusual.isEmpty()
                ? Optional.empty()
                : Optional.of("  Measured with " + PlainText.printable(String.join(" ", unusual))
                        + (needed ? ", because the test fails otherwise." : ", to match its baseline."));
    }

    private static TerminalWriter write(ReportDocument report, List<String> notes) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            // build tools repeat the first line in their summary, so it should say what is wrong
            boolean linesFirst = measured.culprits().compared();
            content.add(linesFirst ? LineSections.culprits(measured) : new Content());
            // the test's own limit and a default limit may allow the same value
            measured.judgement().limits(Outcome.BROKEN).stream()
                    .map(TestOutput::breach)
                    .distinct()
                    .forEach(content::paragraph);
            content.add(linesFirst ? new Content() : LineSections.culprits(measured));
            content.paragraph(costLine(measured.name(), measured.metrics(), measured.steady()::of) + " ("
                    + ExactnessFormatter.word(measured) + ")");
            content.indented(details(measured));
        }
        content.labelled("", TimeNotes.waivers(report))
                .labelled("", notes)
                .labelled("", TimeNotes.unpriced(report))
                .labelled("", UncountedMetrics.notes(report))
                .labelled("", UncheckedLimits.notes(report))
                .labelled("", UnitNotes.uncountedCalls(report));
        TerminalWriter writer = new TerminalWriter(false).write(content);
        return any(report, Word.NO_BASELINE)
                ? writer.write(new Content()
                        .paragraph(
                                "No baseline to compare with. Run the test on your own machine and commit the file that it"
                                        + " writes to src/test/postage, or record it here with -Dpostage.cost=record."))
                : writer.write(UnjudgedSections.of(report));
    }

    private static Content details(Measured measured) {
        Content content = new Content();
        String others = MetricFormatter.inWords(measured);
        if (!others.isEmpty()) {
            content.paragraph("Also per message: " + others + ".");
        }
        TimeNotes.sentence(measured).ifPresent(content::paragraph);
        boolean breach = measured.verdict() == Word.BREACH;
        if ((breach || VerdictFormatter.mixed(measured).isPresent())
                && !MetricFormatter.changed(measured).isEmpty()) {
            content.paragraph("Since the baseline: " + changes(measured) + ".");
        }
        List<ItemCost> repeated = measured.metricDetails().items().stream()
                .filter(ItemCost::likelyNPlusOne)
                .toList();
        List<MetricId> notBroken = new ArrayList<>(measured.metrics());
        notBroken.removeAll(MetricFormatter.broken(measured));
        content.add(ItemTables.BRIEF.costs(repeated, notBroken));
        return breach ? content.add(MethodTables.explainBreach(measured)) : content;
    }

    private static String changes(Measured measured) {
        return MetricFormatter.changed(measured).stream()
                .map(metric -> MetricWords.change(
                        metric,
                        measured.before().orElseThrow().of(metric),
                        measured.steady().of(metric)))
                .collect(Collectors.joining(", "));
    }

    private static String breach(LimitCheck check) {
        FormattedLimitCheck numbers = FormattedLimitCheck.of(check);
        Measure measure = check.limit().measure();
        return MetricWords.named(measure.id(), numbers.now())
                + (measure.phase() == Phase.STEADY ? " per message" : " in a whole run") + " exceeds the limit of "
                + numbers.allowed() + (check.before().isPresent() ? " (baseline: " + numbers.before() + ")" : "");
    }

    /** The general advice on obstacles assumes a command line, so tests get their own. */
    private static Stream<String> nextStep(Obstacle obstacle) {
        if (obstacle instanceof Obstacle.LaterWork) {
            return Stream.of(
                    "Make the test wait for this work, or name its method in the 'inside' attribute of @MessageCost.");
        }
        return obstacle instanceof Obstacle.FailedClasses
                ? Stream.empty()
                : Stream.of("If this change is intended, update the baseline with -Dpostage.cost=renew.");
    }

    private static String entry(String name, Figures figures) {
        return PlainText.printable(costLine(name, figures.metrics(), figures::steady));
    }

    private static String costLine(String name, List<MetricId> metrics, Function<MetricId, Amount> cost) {
        return name + ": " + MetricFormatter.list(MetricFormatter.primary(metrics), cost.andThen(Numbers::perMessage))
                + " per message";
    }

    private static boolean any(ReportDocument report, Word verdict) {
        return report.measured().stream().anyMatch(measured -> measured.verdict() == verdict);
    }
}
