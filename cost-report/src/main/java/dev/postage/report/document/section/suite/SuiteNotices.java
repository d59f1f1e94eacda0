package dev.postage.report.document.section.suite;

import dev.postage.report.code.changes.JarFamily;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.result.TestSuite.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The changes that made tests more expensive without failing them, in all suites of a report. */
public final class SuiteNotices {

    private final Result report;
    private final List<TestSuite> suites;
    private final CauseFormatter formatter;
    private final Map<String, Cause> notices = new LinkedHashMap<>();
    private final Map<String, List<SuiteTables.CheckRow>> rows = new HashMap<>();

    public SuiteNotices(Result report) {
        this.report = report;
        this.suites = report.suites();
        this.formatter = new CauseFormatter(suites);
        suites.stream().filter(suite -> !suite.notices().isEmpty()).forEach(this::add);
    }

    private void add(TestSuite suite) {
        SuiteTables tables = new SuiteTables(report, suite);
        Map<TestSuite.TestName, List<TestSuite.Check>> exceeded = suite.exceeded(false);
        for (Cause notice : suite.notices()) {
            notices.merge(notice.code().subject(), notice, Cause::plus);
            List<SuiteTables.CheckRow> checks =
                    rows.computeIfAbsent(notice.code().subject(), _ -> new ArrayList<>());
            notice.tests().stream()
                    .flatMap(test -> exceeded.getOrDefault(test, List.of()).stream())
                    .forEach(check -> checks.add(tables.row(check, tables.label())));
        }
    }

    /** One sentence for each change, with the largest growth. An upgrade has no baseline to save. */
    public Section brief() {
        Set<String> accepted = suites.stream()
                .flatMap(suite -> suite.checked().acceptances().stream())
                .map(cost -> JarFamily.of(cost.cause()))
                .collect(Collectors.toSet());
        // an accepted cause has a sentence of its own
        List<Text> news = ranked().stream()
                .filter(notice -> !accepted.contains(notice.code().subject()))
                .map(notice -> sentence(notice, largest(notice)))
                .toList();
        Content content = new Content().items("change", news);

        if (!notices.isEmpty() && report.differences().isEmpty()) {
            content.paragraph("To accept this growth, save the baseline again.");
        }
        return content.toSection("Notices", Tone.WARNING, Prominence.FINDING).withRemark("which do not fail the build");
    }

    /** Every change, with a table of at most {@code maxRows} rows. */
    public Section details(Prominence prominence, int maxRows) {
        Content content = new Content().series("change", ranked(), notice -> {
            Table checks = SuiteTables.checks(rows.get(notice.code().subject()));
            return new Content()
                    .gap()
                    .paragraph(sentence(notice, "").then(":"))
                    .indented(new Content().firstRows(checks, maxRows));
        });
        return content.toSection("Notices, which fail only with --strict", Tone.WARNING, prominence);
    }

    private List<Cause> ranked() {
        return Block.Series.ranked(
                notices.values(),
                notice -> SuiteTables.growth(rows.get(notice.code().subject())));
    }

    private Text sentence(Cause notice, String growth) {
        return formatter.sentence(notice).then(growth + SuiteFailures.printing(report, notice.code()));
    }

    private String largest(Cause notice) {
        return rows.get(notice.code().subject()).stream()
                .map(SuiteTables.CheckRow::check)
                .min(SuiteTables.LARGEST_CHANGE_FIRST)
                .flatMap(check -> MetricWords.change(check)
                        .map(change -> ": " + change + " in " + ShortNames.withoutPackage(check.name())))
                .orElse("");
    }
}
