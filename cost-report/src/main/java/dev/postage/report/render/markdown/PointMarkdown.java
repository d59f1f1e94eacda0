package dev.postage.report.render.markdown;

import dev.postage.report.cost.Metric;
import dev.postage.report.points.PointCheck;
import dev.postage.report.points.PointCost;
import dev.postage.report.points.PointReport;
import dev.postage.report.points.RunCosts;
import dev.postage.report.render.text.LimitFormatter;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.PointWords;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.stream.Collectors;

/** What tests and other delivery points cost, as markdown for a pull request. */
public final class PointMarkdown {
    private PointMarkdown() {}

    /** Renders verdict, broken limits, the delivery points that cost most, and notes; ends with a line feed. */
    public static String render(PointReport report) {
        Sections sections = new Sections(MarkdownReport.MOST_BYTES);
        sections.add(
                "the verdict", "### " + sign(report.exitCode()) + " Postage, " + PointWords.summary(report) + "\n");
        sections.add("the broken limits", broken(report));
        sections.add("the costs", Literal.sentence(PointWords.title(report.counted())) + "\n\n" + costs(report));
        sections.add(
                "the notes",
                PointWords.notes(report).stream()
                        .map(note -> "- " + Literal.sentence(note) + "\n")
                        .collect(Collectors.joining()));
        return sections.text();
    }

    private static String sign(ExitCode code) {
        return switch (code) {
            case WITHIN_LIMITS -> "\u2705";
            case NOT_COMPARABLE -> "\u26a0\ufe0f";
            default -> "\u274c";
        };
    }

    private static String broken(PointReport report) {
        Rows rows = new Rows("over its limit", "metric", ">now", ">at most", "set by");
        for (PointCheck check : report.checks(Outcome.BROKEN)) {
            rows.add(
                    Literal.code(PointWords.name(check.point(), report.counted())),
                    check.limit().measure().displayName(),
                    PointWords.amount(check.actual()),
                    check.allowed().map(PointWords::allowed).orElse(""),
                    Literal.sentence(PlainText.printable(
                            LimitFormatter.origin(check.limit().origin()))));
        }
        return rows.text();
    }

    private static String costs(PointReport report) {
        Rows rows = new Rows("test or delivery point", "runs", ">instructions", ">objects", ">bytes");
        for (PointCost point : PointWords.dearestFirst(report.counted())) {
            String name = Literal.code(PointWords.name(point, report.counted()));
            add(rows, name, "first", point.first());
            if (!point.later().none()) {
                add(rows, name, "later", point.later());
            }
        }
        return rows.text();
    }

    private static void add(Rows rows, String name, String which, RunCosts runs) {
        rows.add(
                name,
                which + ", " + runs.runs(),
                PointWords.amount(runs.each(Metric.INSTRUCTIONS)),
                PointWords.amount(runs.each(Metric.BLOCKS)),
                PointWords.amount(runs.each(Metric.BYTES)));
    }
}
