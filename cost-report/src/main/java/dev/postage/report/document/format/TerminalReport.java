package dev.postage.report.document.format;

import dev.postage.report.document.Finding;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Page;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Prominence.Display;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.ReportSections;
import dev.postage.report.document.section.comparison.HistorySection;
import dev.postage.report.document.section.comparison.RenewalSection;
import dev.postage.report.document.section.scenario.CostSection;
import dev.postage.report.document.section.scenario.ExpensiveLines;
import dev.postage.report.document.section.scenario.OtherMetrics;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.LineBreaks;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.BaselineUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Renders reports for a terminal. Every result ends with a line feed. The parameter {@code coloured} turns on ANSI colours
 * and changes nothing else.
 */
public final class TerminalReport {
    /** What a report that has been cut says about its details, unless the caller knows a better way to them. */
    public static final String HINT = "For details, add --verbose or set " + Verbosity.VARIABLE + "=true.";

    private static final int FEWEST_SOURCE_LINES = 3;

    private TerminalReport() {}

    /** The verdict, what went wrong or else the cost table, then any caveats, and a summary as the last line. */
    public static String render(ReportDocument report, boolean coloured) {
        return render(report, coloured, Verbosity.BRIEF);
    }

    /** The report with as many of the most expensive source lines as fit on one screen, or with all if it is verbose. */
    public static String withLines(ReportDocument report, boolean coloured, boolean verbose) {
        return withLines(report, coloured, verbose, HINT);
    }

    /** The same with another {@link #HINT}. */
    public static String withLines(ReportDocument report, boolean coloured, boolean verbose, String hint) {
        if (verbose) {
            return render(report, coloured, new Verbosity(true, false, Integer.MAX_VALUE));
        }
        IntFunction<String> text = lines -> render(report, coloured, new Verbosity(false, false, lines), hint);
        return IntStream.iterate(Verbosity.USUAL_LINES, lines -> lines >= FEWEST_SOURCE_LINES, lines -> lines - 1)
                .mapToObj(text)
                .filter(each -> each.lines().count() <= Screen.USUAL_LINES)
                .findFirst()
                // the table fills the screen by itself, so hiding advice would gain nothing
                .orElseGet(() -> text.apply(Verbosity.USUAL_LINES - 1));
    }

    /** The start of {@link #withLines} that is known before the lines are: the main table, or else the empty string. */
    public static String preview(ReportDocument report, boolean coloured) {
        String table = new TerminalWriter(coloured)
                .write(opening(ReportSections.forTerminal(report, Verbosity.BRIEF)))
                .write(List.of(CostSection.of(report, Prominence.LEAD, true)))
                .text();
        // a longer table may be cut to make room for the lines
        return ReportSections.failures(report) == 0
                        && table.lines().count() <= Screen.USUAL_LINES
                        && render(report, coloured).startsWith(table)
                ? table
                : "";
    }

    /** The statements that are likely to be N+1 queries, after a blank line; empty if there are none. */
    public static String repeatedStatements(ReportDocument report, boolean coloured) {
        Content statements = OtherMetrics.repeatedStatements(report, false);
        return statements.isEmpty()
                ? ""
                : "\n"
                        + new TerminalWriter(coloured, Screen.LARGEST)
                                .write(statements)
                                .text();
    }

    /** The report with as much detail as asked for. */
    public static String render(ReportDocument report, boolean coloured, Verbosity verbosity) {
        return render(report, coloured, verbosity, HINT);
    }

    /** The same with another {@link #HINT}. */
    public static String render(ReportDocument report, boolean coloured, Verbosity verbosity, String hint) {
        Page page = ReportSections.forTerminal(report, verbosity);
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
        Content opening = opening(page);
        BiFunction<Screen, List<Section>, String> whole = (screen, last) -> new TerminalWriter(coloured, screen)
                .write(opening)
                .write(sections)
                .write(last)
                .write(ending(page, List.of()))
                .text();
        if (verbosity.verbose() || verbosity.allTests()) {
            return whole.apply(Screen.UNLIMITED, decisions);
        }
        if (ReportSections.isHarmless(report)) {
            Optional<String> brief = Screen.fitHarmless(page.guidance().contains(Page.NOTHING_TO_DO), screen -> {
                TerminalWriter writer = new TerminalWriter(coloured, screen)
                        .hinting(hint)
                        .write(opening)
                        .write(sections)
                        .write(decisions);
                // a note on what was not checked matters more than brevity
                return writer.isComplete()
                        ? Optional.of(writer.write(ending(page, List.of())).text())
                        : Optional.empty();
            });
            if (brief.isPresent()) {
                return brief.get();
            }
        }
        Function<Screen, String> body = screen -> new TerminalWriter(coloured, screen)
                .write(opening)
                .write(screen.sections(sections))
                .text();
        Function<Screen, String> ending = screen -> "\n"
                + new TerminalWriter(coloured, screen)
                        .write(decisions)
                        .write(ending(page, isOnlyAnError(report) ? List.of() : List.of(hint)))
                        .text();
        int spared = report.upgrade().isEmpty() || page.guidance().isEmpty()
                ? 0
                : opening.blocks().size() + 1;
        // a list of lines gets the largest screen, as many failures do
        boolean listsLines =
                sections.stream().flatMap(section -> section.content().stream()).anyMatch(Screen::listsLines);
        long failures = ReportSections.failures(report);
        long parts = listsLines ? Screen.MOST_LINES : failures;
        // the comparison of ordinary tests is read on every commit, so it gets the least room
        boolean onlyTests =
                ReportSections.comparesCommits(report) && report.measured().isEmpty();
        if ((failures > 0 || onlyTests || (report.hasOnlySuites() && ReportSections.hasNotices(report)))
                && report.timings().isEmpty()) {
            boolean twoKinds = failures > 1
                    && Finding.in(report).stream().anyMatch(finding -> finding.fails() && !finding.followsRows());
            return Screen.fit(!onlyTests ? parts : twoKinds ? 2 : 1, spared, body, ending);
        }
        List<Section> withoutLines = decisions.subList(verbosity.lines() > 0 ? 1 : 0, decisions.size());
        return whole.apply(Screen.LARGEST, withoutLines).lines().count() <= Screen.MOST_LINES
                ? whole.apply(Screen.LARGEST, decisions)
                : parts > 0 ? Screen.fit(parts, spared, body, ending) : Screen.fitPassing(body, ending);
    }

    private static boolean isOnlyAnError(ReportDocument report) {
        return report.scenarios().size() == 1
                && report.measured().isEmpty()
                && report.suites().isEmpty();
    }

    private static Content opening(Page page) {
        Content lines = new Content();
        Text line = page.verdict().then(".");
        for (String part : page.guidance()) {
            boolean fits = PlainText.width(line.plain() + " " + part) <= LineBreaks.COLUMNS;
            if (!fits) {
                lines.add(new Block.Paragraph(line));
            }
            line = fits ? line.then(" " + part) : Text.of(part);
        }
        return lines.add(new Block.Paragraph(line));
    }

    private static Content ending(Page page, List<String> hint) {
        String summary = page.summary() + " (exit code " + page.exitCode() + ")";
        return new Content().gap().items(Tone.FAINT, hint).items(page.verdict().tone(), List.of(summary));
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
