package dev.postage.report.document.format;

import dev.postage.report.cost.MetricId;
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
import dev.postage.report.result.Result;
import dev.postage.report.verdict.BaselineUpdate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;

/**
 * Renders reports for a terminal. Every result ends with a line feed. The parameter {@code coloured} turns on ANSI colours
 * and changes nothing else.
 */
public final class TerminalReport {
    /** What a report that has been cut says about its details, unless the caller knows a better way to them. */
    public static final String HINT = "For details, add --verbose or set " + Verbosity.VARIABLE + "=true.";

    private static final int FEWEST_SOURCE_LINES = 3;
    private static final int BRIEF_SOURCE_LINES = 5;

    private TerminalReport() {}

    /** The verdict, what went wrong or else the cost table, then any caveats, and a summary as the last line. */
    public static String render(Result report, boolean coloured) {
        return render(report, coloured, Verbosity.BRIEF);
    }

    /**
     * The report with as many of the most expensive source lines as fit on one screen, or with all if it is verbose.
     *
     * @param hint such as {@link #HINT}
     */
    public static String withLines(Result report, MetricId rankedBy, boolean coloured, boolean verbose, String hint) {
        if (verbose) {
            return render(report, coloured, new Verbosity(true, false, Integer.MAX_VALUE, rankedBy));
        }
        IntFunction<String> text =
                lines -> render(report, coloured, new Verbosity(false, false, lines, rankedBy), hint);
        for (int lines = Verbosity.USUAL_LINES; lines >= FEWEST_SOURCE_LINES; lines--) {
            String shown = text.apply(lines);
            if (shown.lines().count() <= Screen.USUAL_LINES) {
                return shown;
            }
        }
        // the table fills the screen by itself, so hiding advice would gain nothing
        return text.apply(Verbosity.USUAL_LINES - 1);
    }

    /** The start of {@link #withLines} that is known before the lines are: the main table, or else the empty string. */
    public static String preview(Result report, boolean coloured) {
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
    public static String repeatedStatements(Result report, boolean coloured) {
        Content statements = OtherMetrics.repeatedStatements(report, false);
        String text =
                new TerminalWriter(coloured, Screen.LARGEST).write(statements).text();
        return statements.isEmpty() ? "" : "\n" + text;
    }

    /** The report with as much detail as asked for. */
    public static String render(Result report, boolean coloured, Verbosity verbosity) {
        return render(report, coloured, verbosity, HINT);
    }

    /** Renders the report with another {@link #HINT}. */
    public static String render(Result report, boolean coloured, Verbosity verbosity, String hint) {
        Page page = ReportSections.forTerminal(report, verbosity);
        List<Section> sections = new ArrayList<>();
        List<Section> decisions = new ArrayList<>();
        for (Section section : page.sections()) {
            Display display = section.prominence().inTerminal();
            if (section.prominence() == Prominence.DECISION) {
                decisions.add(section);
            } else if (display == Display.OPEN || (display == Display.FOLDED && verbosity.verbose())) {
                sections.add(section);
            }
        }
        if (verbosity.lines() > 0) {
            // the user asked for the lines, so a failure must not crowd them out
            decisions.addFirst(new ExpensiveLines(report, verbosity.rankedBy()).forTerminal(verbosity.lines()));
        }
        Content opening = opening(page);
        Function<Screen, TerminalWriter> start = screen -> new TerminalWriter(coloured, screen).write(opening);
        Content summary = ending(page, List.of());
        BiFunction<Screen, List<Section>, String> whole = (screen, last) ->
                start.apply(screen).write(sections).write(last).write(summary).text();
        if (verbosity.isComplete()) {
            return whole.apply(Screen.UNLIMITED, decisions);
        }
        if (ReportSections.isHarmless(report)) {
            Optional<String> brief = Screen.fitHarmless(page.guidance().nothingToDo(), screen -> {
                TerminalWriter writer =
                        start.apply(screen).hinting(hint).write(sections).write(decisions);
                // a note on what was not checked matters more than brevity
                return writer.isComplete() ? Optional.of(writer.write(summary).text()) : Optional.empty();
            });
            if (brief.isPresent()) {
                return brief.get();
            }
        }
        Content end = isOnlyAnError(report) ? summary : ending(page, List.of(hint));
        Function<Screen, String> body =
                screen -> start.apply(screen).write(screen.sections(sections)).text();
        Function<Screen, String> ending = screen -> "\n"
                + new TerminalWriter(coloured, screen)
                        .write(decisions)
                        .write(end)
                        .text();
        int spared = report.differences().isEmpty() || page.guidance().parts().isEmpty()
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
                && report.rows().timings().isEmpty()) {
            boolean twoKinds = failures > 1
                    && report.findings().stream().anyMatch(finding -> finding.fails() && !finding.followsRows());
            int kinds = twoKinds ? 2 : 1;
            return Screen.fit(onlyTests ? kinds : parts, spared, body, ending);
        }
        List<Section> withoutLines = decisions.subList(verbosity.lines() > 0 ? 1 : 0, decisions.size());
        if (whole.apply(Screen.LARGEST, withoutLines).lines().count() <= Screen.MOST_LINES) {
            return whole.apply(Screen.LARGEST, decisions);
        }
        return parts > 0 ? Screen.fit(parts, spared, body, ending) : Screen.fitPassing(body, ending);
    }

    private static boolean isOnlyAnError(Result report) {
        return report.scenarios().size() == 1
                && report.measured().isEmpty()
                && report.suites().isEmpty();
    }

    private static Content opening(Page page) {
        Content lines = new Content();
        Text line = page.verdict().then(".");
        for (String part : page.guidance().parts()) {
            boolean fits = PlainText.width(line.plain() + " " + part) <= LineBreaks.COLUMNS;
            if (!fits) {
                lines.paragraph(line);
            }
            line = fits ? line.then(" " + part) : Text.of(part);
        }
        return lines.paragraph(line);
    }

    private static Content ending(Page page, List<String> hint) {
        String summary = page.summary() + " (exit code " + page.exitCode() + ")";
        return new Content().gap().items(Tone.FAINT, hint).items(page.verdict().tone(), List.of(summary));
    }

    /** Only the verdict, the caveats and the most expensive lines, for a report that is printed after every edit. */
    public static String brief(Result report, MetricId rankedBy, boolean coloured) {
        Page page = ReportSections.forTerminal(report, Verbosity.BRIEF);
        List<Section> sections = new ArrayList<>(page.sections());
        sections.removeIf(section -> section.prominence() != Prominence.FINDING);
        sections.add(new ExpensiveLines(report, rankedBy).forTerminal(BRIEF_SOURCE_LINES));
        return new TerminalWriter(coloured, Screen.LARGEST)
                .write(opening(page))
                .write(sections)
                .text();
    }

    /** One section by itself. */
    public static String section(Section section, boolean coloured) {
        return new TerminalWriter(coloured).write(List.of(section)).text();
    }

    /** One row for each release of a library; the releases are the scenarios of the document. */
    public static String history(String library, Result releases, boolean coloured) {
        return section(HistorySection.of(library, releases), coloured);
    }

    /** The numbers of a baseline before and after it is saved again, set off by blank lines. */
    public static String renewal(String baseline, List<BaselineUpdate> scenarios, boolean coloured) {
        return "\n" + section(RenewalSection.of(baseline, scenarios), coloured) + "\n";
    }
}
