package dev.postage.report.document.section;

import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.Verbosity;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Finding;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.suite.SuiteRules;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Says which rule has decided each row of the suites, and which has kept them from passing. */
final class RuleSection {
    private RuleSection() {}

    /** The rows that only their limits have decided are nearly all, so they are only counted. */
    static Section of(Result report, Verbosity verbosity) {
        Map<String, List<Text>> rows = new HashMap<>();
        BiConsumer<String, String> add = (rule, row) ->
                rows.computeIfAbsent(rule, _ -> new ArrayList<>()).add(Text.code(row));
        Set<String> gapRules = new HashSet<>();
        for (TestSuite suite : report.suites()) {
            suite.tests().forEach(test -> test.rule().ifPresent(rule -> add.accept(rule, test.name())));
            gapRules.addAll(suite.checked().missing().gapRules());
        }
        report.findings().stream().flatMap(Finding::rules).forEach(rule -> add.accept(rule.getKey(), rule.getValue()));
        Content content = new Content();
        SuiteRules.all().forEach(rule -> {
            boolean gap = gapRules.contains(rule.name());
            if (gap || rows.containsKey(rule.name())) {
                content.paragraph(rule.name()
                        + (gap ? " (exit code 4): " : ": ")
                        + rule.sentence().replace("`", ""));
                content.items(rows.getOrDefault(rule.name(), List.of()));
            }
        });
        if (rows.containsKey(Rule.LIMITS) && !content.isEmpty()) {
            content.paragraph(Rule.LIMITS + ": No rule applied to the other "
                    + PlainText.counted(rows.get(Rule.LIMITS).size(), "row") + ".");
        }
        return content.toSection(
                "Rules that decided", Tone.FAINT, verbosity.verbose() ? Prominence.LISTING : Prominence.BREAKDOWN);
    }
}
