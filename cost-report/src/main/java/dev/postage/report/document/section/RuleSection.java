package dev.postage.report.document.section;

import dev.postage.report.document.Finding;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.suite.SuiteRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Says which rule has decided each row of the suites, and which has kept them from passing. */
final class RuleSection {
    private RuleSection() {}

    /** The rows that only their limits have decided are nearly all, so they are only counted. */
    static Section of(ReportDocument report, Verbosity verbosity) {
        Map<String, List<String>> rows = new TreeMap<>();
        for (TestSuite suite : report.suites()) {
            suite.tests()
                    .forEach(test -> test.rule()
                            .ifPresent(rule -> rows.computeIfAbsent(rule, any -> new ArrayList<>())
                                    .add(test.name())));
            suite.checked().gapRules().forEach(rule -> rows.putIfAbsent(rule, List.of()));
        }
        Finding.in(report).stream()
                .flatMap(Finding::rules)
                .forEach(rule -> rows.computeIfAbsent(rule.getKey(), any -> new ArrayList<>())
                        .add(rule.getValue()));
        Content content = new Content();
        SuiteRules.all().filter(rule -> rows.containsKey(rule.name())).forEach(rule -> {
            boolean gap = report.suites().stream()
                    .anyMatch(suite -> suite.checked().gapRules().contains(rule.name()));
            content.paragraph(rule.name()
                    + (gap ? " (exit code 4): " : ": ")
                    + rule.sentence().replace("`", ""));
            content.items(rows.get(rule.name()).stream().map(Text::code).toList());
        });
        if (rows.containsKey(Rule.LIMITS) && !content.isEmpty()) {
            content.paragraph(Rule.LIMITS + ": No rule applied to the other "
                    + PlainText.counted(rows.get(Rule.LIMITS).size(), "row") + ".");
        }
        return content.toSection(
                "Rules that decided", Tone.FAINT, verbosity.verbose() ? Prominence.LISTING : Prominence.BREAKDOWN);
    }
}
