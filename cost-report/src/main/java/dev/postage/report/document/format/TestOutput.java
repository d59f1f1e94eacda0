package dev.postage.report.document.format;

import dev.postage.report.cost.Figures;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.section.ReportSections;
import dev.postage.report.document.section.TestSections;
import dev.postage.report.document.section.diagnosis.UnjudgedSections;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.Durations;
import dev.postage.report.document.text.Formulas;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Judgement.Word;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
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

    /**
     * What broke and where, or else the cost of a message, with the details if {@code verbose}. Ends with a line feed.
     */
    public static String render(Result report, boolean verbose) {
        if (!report.failed().isEmpty()) {
            return report.failed().stream()
                    .map(failed -> wrapped(failed.name() + " could not be measured: " + failed.failure()) + "\n")
                    .collect(Collectors.joining());
        }
        long failures = ReportSections.failures(report);
        Content hint = new Content().paragraph("For details, set " + Verbosity.VARIABLE + "=true.");
        Function<Screen, String> body = screen -> write(report, verbose, screen).text();
        Function<Screen, String> ending =
                screen -> new TerminalWriter(false, screen).write(hint).text();
        String text = verbose || failures == 0 ? body.apply(Screen.UNLIMITED) : Screen.fit(failures, 0, body, ending);
        // the test's JVM prints this, in a charset of its own
        return Formulas.inAscii(Durations.inAscii(text));
    }

    /** A line that names the old baseline entry that a renamed test was compared with. */
    public static String renamed(String before, boolean passed) {
        return indented("Compared with " + PlainText.printable(before)
                + ", which no longer exists and seems to be this test's old name."
                + (passed ? "" : " If this is a different test, record it with -Dpostage.cost=save-baseline."));
    }

    /** A line with the numbers of the baseline entry that a renewal replaces. */
    public static String replaced(String name, Figures before) {
        return indented("Replaces " + entry(name, before));
    }

    /** A line with the numbers of the baseline entry of a test that has passed with slightly different ones in a shared JVM. */
    public static String alone(Figures baseline) {
        return indented(
                "Those are its counts after other tests in a shared JVM. " + entry("On its own", baseline) + ".");
    }

    /** A line with the numbers of a baseline entry that was removed because its test no longer exists. */
    public static String removed(String name, Figures before) {
        return wrapped("Removed from the baselines: " + entry(name, before));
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
                : Optional.of(indented("Measured with " + PlainText.printable(String.join(" ", unusual))
                        + (needed ? ", because the test fails otherwise." : ", to match its baseline.")));
    }

    private static String wrapped(String message) {
        return String.join("\n", LineBreaks.of(message));
    }

    private static String indented(String sentence) {
        return new TerminalWriter(false)
                .write(new Content().labelled("", List.of(sentence)))
                .text()
                .stripTrailing();
    }

    private static TerminalWriter write(Result report, boolean verbose, Screen screen) {
        TerminalWriter writer = new TerminalWriter(false, screen).write(TestSections.of(report, verbose));
        List<Measured> tests =
                report.measured().stream().filter(Measured::comesFromTest).toList();
        if (tests.stream().anyMatch(test -> test.verdict() == Word.NO_BASELINE)) {
            return writer.write(new Content()
                    .paragraph(
                            "No baseline to compare with. Run the test on your own machine and commit the file that it"
                                    + " writes to src/test/postage, or record it here with -Dpostage.cost=record."));
        }
        List<String> nextSteps = tests.stream()
                .filter(test -> test.verdict() == Word.NOT_COMPARABLE)
                .flatMap(test -> test.judgement().obstacles().stream())
                .flatMap(TestOutput::nextStep)
                .distinct()
                .toList();
        return writer.write(UnjudgedSections.of(report)).write(new Content().labelled("", nextSteps));
    }

    /** The general advice on obstacles assumes a command line, so tests get their own. */
    private static Stream<String> nextStep(Obstacle obstacle) {
        return switch (obstacle) {
            case Obstacle.LaterWork _ ->
                Stream.of(
                        "Make the test wait for this work, or name its method in the 'inside' attribute of @MessageCost.");
            case Obstacle.FailedClasses _, Obstacle.OutdatedBaseline _, Obstacle.StaleClasses _ -> Stream.empty();
            case Obstacle.OtherFingerprint _,
                    Obstacle.LowerCoverage _,
                    Obstacle.OtherUnit _,
                    Obstacle.OtherThreads _,
                    Obstacle.StoredState _,
                    Obstacle.OtherMessages _,
                    Obstacle.OtherInput _,
                    Obstacle.SkippedMethods _,
                    Obstacle.UnmeasuredMetric _ ->
                Stream.of("If this change is intended, update the baseline with -Dpostage.cost=save-baseline.");
        };
    }

    private static String entry(String name, Figures figures) {
        return PlainText.printable(TestSections.costLine(name, figures.metrics(), figures::steady));
    }
}
