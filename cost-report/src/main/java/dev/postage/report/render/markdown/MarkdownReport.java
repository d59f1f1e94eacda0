package dev.postage.report.render.markdown;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.terminal.TerminalReport;
import dev.postage.report.render.text.ClockNotes;
import dev.postage.report.render.text.HandoverNotes;
import dev.postage.report.render.text.SummaryWords;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.verdict.Report;
import java.util.List;
import java.util.stream.Collectors;

/** A report as markdown for a pull request: the verdict, what changed, what broke, and folds for the rest. */
public final class MarkdownReport {
    /** Bytes of UTF-8 a report has at most: GitHub takes 65,536 characters in a comment and 1 MiB in a job's summary. */
    public static final int MOST_BYTES = 65_000;

    private MarkdownReport() {}

    /**
     * Renders the document; ends with a line feed. Whole sections are left out, the least important first, where it would
     * become longer than {@link #MOST_BYTES}, and the last line then names them.
     */
    public static String render(ReportDocument report) {
        Sections sections = new Sections(MOST_BYTES);
        sections.add("the verdict", "### " + sign(report) + " Postage, " + SummaryWords.of(report) + "\n");
        sections.add("the jars that differ", UpgradeText.jars(report));
        sections.add("the changes", CostRows.changes(report));
        sections.add("the reasons", Reasons.text(report));
        sections.add("the work that is not counted", items(HandoverNotes.notes(report)));
        sections.add("the warnings about dates and random numbers", items(ClockNotes.warnings(report)));
        sections.add("what to know before you believe it", UpgradeText.notes(report));
        sections.add("the broken limits", LimitRows.broken(report));
        sections.add("the methods that grew", GrownRows.methods(report));
        sections.add("your own methods that grew", GrownRows.ownMethods(report));
        sections.add("the types that grew", GrownRows.types(report));
        sections.add("the next steps", LimitRows.notes(report));
        sections.add("all scenarios", fold("All scenarios, steady and cold", CostRows.all(report)));
        sections.add("what the numbers mean", fold("What the numbers mean", Meaning.text(report)));
        sections.add("the fingerprint", fold("What the numbers depend on", Conditions.text(report)));
        sections.add(
                "the whole report",
                fold("The whole report, with self-checks and coverage", fenced(TerminalReport.render(report, false))));
        return sections.text();
    }

    /** The same of what was measured and judged. */
    public static String render(Report report) {
        return render(ReportDocument.of(report));
    }

    private static String items(List<String> lines) {
        return lines.stream().map(line -> "- " + Literal.sentence(line) + "\n").collect(Collectors.joining());
    }

    private static String sign(ReportDocument report) {
        return switch (report.outcome()) {
            case WITHIN_LIMITS, IMPROVED -> UncheckedLimits.any(report) ? "\u26a0\ufe0f" : "\u2705";
            case NOT_COMPARABLE -> "\u26a0\ufe0f";
            default -> "\u274c";
        };
    }

    private static String fold(String title, String text) {
        return text.isEmpty() ? "" : "<details><summary>" + title + "</summary>\n\n" + text + "\n</details>\n";
    }

    // A fence ends at the first line of as many backticks, and a scenario's name may be such a line.
    private static String fenced(String text) {
        String fence = "```";
        while (text.contains(fence)) {
            fence += "`";
        }
        return fence + "text\n" + text + fence + "\n";
    }
}
