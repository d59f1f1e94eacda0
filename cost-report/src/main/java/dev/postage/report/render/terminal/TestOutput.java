package dev.postage.report.render.terminal;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.BreachWords;
import dev.postage.report.render.text.ClockNotes;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.FormattedLimitCheck;
import dev.postage.report.render.text.HandoverNotes;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.UnitNotes;
import dev.postage.report.verdict.LimitCheck;
import dev.postage.report.verdict.Verdict.Obstacle;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A report on one test, as the message of its failure or the line that it prints. */
public final class TestOutput {
    private static final List<String> DEFAULT_SETTINGS =
            List.of("-Duser.language=en", "-Duser.country=US", "-Duser.timezone=UTC", "-Dfile.encoding=UTF-8");

    private TestOutput() {}

    /** Each broken limit in a sentence, what a message costs, then what is behind it; ends with a line feed. */
    public static String render(ReportDocument report) {
        List<String> notes = new ArrayList<>();
        report.measured().forEach(measured -> notes.addAll(HandoverNotes.ofTest(report, measured)));
        report.measured()
                .forEach(measured -> ExactnessFormatter.variesIn(measured).ifPresent(notes::add));
        report.measured()
                .forEach(measured -> ExactnessFormatter.windows(measured).ifPresent(notes::add));
        notes.addAll(ClockNotes.dates(report));
        notes.addAll(ClockNotes.warnings(report, measured -> "-Dpostage.cost=renew"));
        if (report.measured().stream().anyMatch(measured -> measured.verdict() == Word.BREACH)) {
            notes.add(
                    "If this cost is intended, update the baseline with -Dpostage.cost=renew and raise any fixed limit"
                            + " in @MessageCost.");
        }
        if (!report.failed().isEmpty()) {
            return report.failed().stream()
                    .map(failed -> failed.name() + " could not be measured: " + failed.failure() + "\n")
                    .collect(Collectors.joining());
        }
        return render(report, notes)
                + report.measured().stream().map(TestOutput::nextSteps).collect(Collectors.joining());
    }

    /** A line that says which old entry a test was compared with. */
    public static String renamed(String before, boolean passed) {
        return "  Compared with " + PlainText.printable(before)
                + ", which no longer exists and seems to be this test's old name."
                + (passed ? "" : " If this is a different test, record it with -Dpostage.cost=renew.");
    }

    /** A line that gives the numbers of the entry that a renewal replaces. */
    public static String replaced(String name, Figures before) {
        return "  Replaces " + entry(name, before);
    }

    /** A line on an entry that was removed because its test is gone. */
    public static String removed(String name, Figures before) {
        return "Removed from the baselines: " + entry(name, before);
    }

    /**
     * A line on the JVM options for assertions and locale that a test was measured with; empty if they change nothing.
     *
     * @param needed whether the test failed without them; otherwise they come from its baseline
     */
    public static Optional<String> settings(List<String> options, boolean needed) {
        List<String> unusual = new ArrayList<>(options);
        unusual.removeAll(DEFAULT_SETTINGS);
        return unusual.isEmpty()
                ? Optional.empty()
                : Optional.of("  Measured with " + PlainText.printable(String.join(" ", unusual))
                        + (needed ? ", because the test fails without." : ", as its baseline was."));
    }

    private static String entry(String name, Figures figures) {
        return PlainText.printable(name) + ": "
                + perMessage(metric -> new Amount(metric.of(figures.steady()), figures.messages()));
    }

    /** The general advice on obstacles assumes a command line. */
    private static String nextSteps(Measured measured) {
        return measured.judgement().obstacles().stream()
                .flatMap(obstacle -> {
                    if (obstacle instanceof Obstacle.LaterWork) {
                        return Stream.of(
                                "Make the test wait for this work, or name its method with inside in @MessageCost.");
                    }
                    return obstacle instanceof Obstacle.FailedClasses
                            ? Stream.empty()
                            : Stream.of("If this change is intended, update the baseline with -Dpostage.cost=renew.");
                })
                .distinct()
                .map(step -> "  " + step + "\n")
                .collect(Collectors.joining());
    }

    /** The same of a scenario that a command has measured, with the next steps of the command line. */
    public static String ofScenario(ReportDocument report) {
        return render(
                report,
                Stream.of(
                                HandoverNotes.notes(report),
                                ClockNotes.dates(report),
                                ClockNotes.warnings(report),
                                ExactnessFormatter.varies(report).stream().toList(),
                                BreachWords.notes(report))
                        .flatMap(List::stream)
                        .toList());
    }

    private static String render(ReportDocument report, List<String> notes) {
        Page page = new Page(false);
        for (Measured measured : report.measured()) {
            List<LimitCheck> broken = measured.judgement().limits(LimitCheck.Outcome.BROKEN);
            // a limit of the test and a default may allow the same
            broken.stream().map(TestOutput::sentence).distinct().forEach(page::line);
            page.line(line(measured));
            if (measured.verdict() == Word.BREACH) {
                MethodRows.print(measured, page);
            }
        }
        notes.forEach(note -> page.line("  " + note));
        UncheckedLimits.notes(report).forEach(note -> page.line("  " + note));
        UnitNotes.uncountedCalls(report).forEach(note -> page.line("  " + note));
        if (report.measured().stream().anyMatch(measured -> measured.verdict() == Word.NO_BASELINE)) {
            page.line(
                    "No baseline to compare with. Run the test on your own machine and commit the file that it writes to"
                            + " src/test/postage, or record it here with -Dpostage.cost=record.");
        } else {
            Doubts.print(report, page);
        }
        return page.text();
    }

    private static String sentence(LimitCheck check) {
        FormattedLimitCheck numbers = FormattedLimitCheck.of(check);
        String earlier = numbers.before().equals("-") ? "" : ", " + numbers.before() + " recorded";
        return numbers.now() + " " + named(check.limit().measure().metric())
                + (check.limit().measure().phase() == Phase.STEADY ? " per message" : " in a whole run")
                + " found, at most " + numbers.allowed() + " expected" + earlier;
    }

    private static String line(Measured measured) {
        return measured.name() + ": " + perMessage(measured.steady()::of) + " (" + ExactnessFormatter.word(measured)
                + ")";
    }

    private static String perMessage(Function<Metric, Amount> cost) {
        return Stream.of(Metric.values())
                .map(metric -> Numbers.perMessage(cost.apply(metric)) + " " + named(metric))
                .collect(Collectors.joining(", ", "", " per message"));
    }

    /** As the annotation calls it. */
    private static String named(Metric metric) {
        return metric.displayName();
    }
}
