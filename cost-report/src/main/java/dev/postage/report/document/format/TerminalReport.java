package dev.postage.report.document.format;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Page;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Prominence.Display;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.ReportSections;
import dev.postage.report.document.section.comparison.HistorySection;
import dev.postage.report.document.section.comparison.RenewalSection;
import dev.postage.report.document.section.scenario.CostSection;
import dev.postage.report.document.section.scenario.ExpensiveLines;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.verdict.BaselineUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Renders reports for a terminal. Every result ends with a line feed. The parameter {@code coloured} turns on ANSI colours
 * and changes nothing else.
 */
public final class TerminalReport {
    private static final int SCREEN_LINES = 35;
    private static final int FEWEST_SOURCE_LINES = 3;

    private TerminalReport() {}

    /** What went wrong or else the cost table, then any caveats, and a summary as the last line. */
    public static String render(ReportDocument report, boolean coloured) {
        return render(report, coloured, Verbosity.BRIEF);
    }

    /** The report with as many of the most expensive source lines as fit on one screen, or with all if it is verbose. */
    public static String withLines(ReportDocument report, boolean coloured, boolean verbose) {
        if (verbose) {
            return render(report, coloured, new Verbosity(true, false, Integer.MAX_VALUE));
        }
        IntFunction<String> text = lines -> render(report, coloured, new Verbosity(false, false, lines));
        return IntStream.iterate(Verbosity.USUAL_LINES, lines -> lines >= FEWEST_SOURCE_LINES, lines -> lines - 1)
                .mapToObj(text)
                .filter(each -> each.lines().count() <= SCREEN_LINES)
                .findFirst()
                // the table fills the screen by itself, so hiding advice would gain nothing
                .orElseGet(() -> text.apply(Verbosity.USUAL_LINES - 1));
    }

    /** The start of {@link #withLines} that is known before the lines are: the main table, or else the empty string. */
    public static String preview(ReportDocument report, boolean coloured) {
        String table = new TerminalWriter(coloured)
                .write(List.of(CostSection.of(report, Prominence.LEAD, true)))
                .text();
        return ReportSections.failures(report) == 0 && render(report, coloured).startsWith(table) ? table : "";
    }

    /** The report with as much detail as asked for. */
    public static String render(ReportDocument report, boolean coloured, Verbosity verbosity) {
        Page page = ReportSections.forTerminal(report, verbosity);
        long failures = ReportSections.failures(report);
        boolean askedForMore =
                verbosity.verbose() || verbosity.allTests() || !report.timings().isEmpty();
        Set<Display> shown = verbosity.verbose() ? Set.of(Display.OPEN, Display.FOLDED) : Set.of(Display.OPEN);
        List<Section> sections = page.sections().stream()
                .filter(section -> section.prominence() != Prominence.DECISION)
                .filter(section -> shown.contains(section.prominence().inTerminal()))
                .toList();
        List<Section> decisions = new ArrayList<>(page.sections());
        decisions.removeIf(section -> section.prominence() != Prominence.DECISION);
        if (verbosity.lines() > 0) {
            // the user asked for the lines, so a failure must not crowd them out
            decisions.add(0, new ExpensiveLines(report).forTerminal(verbosity.lines()));
        }
        boolean oneScreen =
                ReportSections.comparesCommits(report) && report.measured().isEmpty();
        return (failures == 0 && !oneScreen && !(report.hasOnlySuites() && ReportSections.hasNotices(report)))
                        || askedForMore
                ? new TerminalWriter(coloured)
                        .write(sections)
                        .write(decisions)
                        .write(ending(page, List.of()))
                        .text()
                : Screen.fit(
                        oneScreen ? 1 : failures,
                        screen -> new TerminalWriter(coloured, screen)
                                .write(screen.sections(sections))
                                .text(),
                        screen -> "\n"
                                + new TerminalWriter(coloured, screen)
                                        .write(decisions)
                                        .write(ending(page, hint(report)))
                                        .text());
    }

    private static List<String> hint(ReportDocument report) {
        boolean onlyAnError = report.scenarios().size() == 1
                && report.measured().isEmpty()
                && report.suites().isEmpty();
        return onlyAnError ? List.of() : List.of("For details, add --verbose or set " + Verbosity.VARIABLE + "=true.");
    }

    private static Content ending(Page page, List<String> hint) {
        String summary = page.summary() + " (exit code " + page.exitCode() + ")";
        return new Content().gap().items(Tone.FAINT, hint).items(page.tone(), List.of(summary));
    }

    /** One row for each release of a library; the releases are the scenarios of the document. */
    public static String history(String library, ReportDocument releases, boolean coloured) {
        return new TerminalWriter(coloured)
                .write(List.of(HistorySection.of(library, releases)))
                .text();
    }

    /** The numbers of a baseline before and after it is saved again, set off by blank lines. */
    public static String renewal(String baseline, List<BaselineUpdate> scenarios, boolean coloured) {
        return "\n"
                + new TerminalWriter(coloured)
                        .write(List.of(RenewalSection.of(baseline, scenarios)))
                        .text() + "\n";
    }
}
