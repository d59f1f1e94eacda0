package dev.postage.report.render.html;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.Amounts;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.SpreadFormatter;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.VerdictFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** What became of each scenario: the first thing a reader sees. */
final class VerdictSection {
    private VerdictSection() {}

    /** The result in a few words. */
    static String headline(ReportDocument report) {
        return switch (report.outcome()) {
            case WITHIN_LIMITS ->
                report.scenarios().isEmpty()
                        ? "Nothing was measured"
                        : UncheckedLimits.any(report) ? "Some costs were not checked" : "Every limit holds";
            case LIMIT_BREACHED -> "A message costs more than it may";
            case NOT_COMPARABLE -> "Some numbers cannot be judged";
            case IMPROVED -> "Messages cost less than before";
            default -> "Not everything could be measured";
        };
    }

    /** The class that gives the page its colour. */
    static String colour(ReportDocument report) {
        return switch (report.outcome()) {
            case WITHIN_LIMITS, IMPROVED -> UncheckedLimits.any(report) ? "doubtful" : "good";
            case NOT_COMPARABLE -> "doubtful";
            default -> "bad";
        };
    }

    /** How many scenarios have which verdict. */
    static String counts(ReportDocument report) {
        List<String> parts = new ArrayList<>();
        report.measured().stream()
                .sorted(Comparator.comparing(Measured::verdict))
                .collect(Collectors.groupingBy(VerdictSection::word, LinkedHashMap::new, Collectors.counting()))
                .forEach((word, count) -> parts.add(Numbers.whole(count) + " " + word));
        int failed = report.scenarios().size() - report.measured().size();
        if (failed > 0) {
            parts.add(Numbers.whole(failed) + " failed");
        }
        return PlainText.counted(report.scenarios().size(), "scenario")
                + parts.stream().collect(Collectors.joining(", ", parts.isEmpty() ? "" : ": ", ""));
    }

    static Html table(ReportDocument report) {
        Table table = new Table("costs", "What one message costs" + baseline(report));
        table.groups(2, "Steady, per message", "Cold, start and first message", 1);
        table.head(
                "Scenario",
                "Verdict",
                ">Instructions",
                ">Objects",
                ">Bytes",
                ">Instructions",
                ">Objects",
                ">Bytes",
                "Numbers");
        for (int i = 0; i < report.scenarios().size(); i++) {
            ReportDocument.Entry entry = report.scenarios().get(i);
            if (entry instanceof Measured measured) {
                table.row(link(measured, i), cells(measured));
            } else {
                Html failed = Html.text("failed").in("span class=\"verdict bad\"");
                table.row(Html.text(entry.name()), List.of(Table.cell(failed), new Html("<td colspan=\"7\"></td>")));
            }
        }
        return table.isEmpty() ? Html.NOTHING : table.html();
    }

    private static String baseline(ReportDocument report) {
        return report.measured().stream()
                .flatMap(measured -> measured.judgement().baseline().stream())
                .findFirst()
                .map(earlier -> ", with the change against baseline " + earlier.name())
                .orElse("");
    }

    private static Html link(Measured measured, int index) {
        return Html.text(measured.name()).in("a href=\"#" + DetailSection.id(index) + "\"");
    }

    private static List<Html> cells(Measured measured) {
        Optional<Amounts> before = measured.before();
        String colour = UncheckedLimits.nothingChecked(measured) ? "doubtful" : colour(measured.verdict());
        Html word = Html.text(word(measured)).in("span class=\"verdict " + colour + "\"");
        List<Html> cells = new ArrayList<>(List.of(Table.cell(word)));
        for (Metric metric : Metric.values()) {
            cells.add(Change.cell(measured.steady().of(metric), before.map(amounts -> amounts.of(metric))));
        }
        for (Metric metric : Metric.values()) {
            cells.add(Table.number(Numbers.whole(metric.of(measured.costs().cold()))));
        }
        String apart =
                SpreadFormatter.share(measured).map(share -> " by " + share).orElse("");
        cells.add(Table.cell(Html.text(ExactnessFormatter.word(measured) + apart)));
        return cells;
    }

    private static String word(Measured measured) {
        if (UncheckedLimits.nothingChecked(measured)) {
            return VerdictFormatter.of(measured);
        }
        return VerdictFormatter.isUndecided(measured) ? "undecided" : word(measured.verdict());
    }

    static String word(Judgement.Word verdict) {
        return switch (verdict) {
            case PASS -> "within limits";
            case IMPROVED -> "improved";
            case BREACH -> "over a limit";
            case NO_BASELINE -> "no baseline";
            case NOT_COMPARABLE -> "not comparable";
            case NOT_EXACT -> "not exact";
        };
    }

    private static String colour(Judgement.Word verdict) {
        return switch (verdict) {
            case PASS, IMPROVED -> "good";
            case BREACH -> "bad";
            default -> "doubtful";
        };
    }
}
