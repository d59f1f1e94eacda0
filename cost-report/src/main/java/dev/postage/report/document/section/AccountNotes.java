package dev.postage.report.document.section;

import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.Checked;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.UncountedRuns;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.account.ExitPolicy;
import dev.postage.report.verdict.account.MissingTests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Says what a report has not checked. Rows that are new, failing or waived have notes in {@code SuiteWarnings}. */
final class AccountNotes {
    private static final int MAX_NAMED = 3;

    private AccountNotes() {}

    /** The notes that a reader must see first, because they may be the reason for the exit code. */
    static List<String> brief(ReportDocument report) {
        Account account = new Account(report);
        List<String> notes = new ArrayList<>();
        notes.addAll(editedGrowth(report));
        List<String> missing = missingTests(report);
        if (!missing.isEmpty()) {
            notes.add("NOT CHECKED, because counts are missing on one side or both: "
                    + PlainText.abridged(missing, "; ", MAX_NAMED, "test") + "." + remedy(report));
        }
        List<String> benchmarks = account.benchmarksOverBudget();
        if (!benchmarks.isEmpty()) {
            notes.add("NOT CHECKED, to save time: " + PlainText.abridged(benchmarks, "; ", 1, "benchmark")
                    + ". To measure every benchmark, add --all-benchmarks.");
        }
        return notes;
    }

    private static String remedy(ReportDocument report) {
        if (report.suites().stream()
                .anyMatch(suite -> suite.checked().gapRules().contains(ExitPolicy.UNCOUNTABLE_TESTS.name()))) {
            return " They may use a changed method, library or resource that no other test checks. First merge a"
                    + " test of it that Postage can count.";
        }
        return new Account(report).missingTests().stream().anyMatch(MissingTests::mayHaveRunChange)
                ? " Changed code may have run there. If a test is flaky, run the command again."
                : "";
    }

    /** One notice for each of the few changes whose edited tests grew most. */
    private static List<String> editedGrowth(ReportDocument report) {
        Map<ChangedCode, List<Checked.Row>> byChange = report.suites().stream()
                .flatMap(suite -> suite.checked().notChecked().stream())
                .filter(row -> row.growth().isPresent())
                .sorted(Comparator.comparing(
                        row -> row.growth().orElseThrow(),
                        Comparator.comparingInt((Checked.Growth growth) -> Severity.rank(growth.metric()))
                                .thenComparing(growth -> Severity.factor(growth.now(), Optional.of(growth.before()))
                                        .negate())))
                .collect(Collectors.groupingBy(
                        row -> row.growth().orElseThrow().code(), LinkedHashMap::new, Collectors.toList()));
        return byChange.values().stream()
                .limit(MAX_NAMED)
                .map(AccountNotes::notice)
                .toList();
    }

    private static String notice(List<Checked.Row> rows) {
        Checked.Row worst = rows.get(0);
        Checked.Growth growth = worst.growth().orElseThrow();
        String perCall =
                growth.perCall().stream().map(Numbers::whole).distinct().collect(Collectors.joining(" -> "));
        return "Notice: " + ShortNames.withoutPackage(worst.name())
                + (worst.reason() == Unchecked.WAIVED ? " has an edited test" : " was edited") + " and costs more ("
                + MetricWords.change(growth.metric(), growth.before(), growth.now()) + ")"
                + (rows.size() > 1 ? ", like " + PlainText.counted(rows.size() - 1, "other") : "")
                + ". The cause is that edit or " + ShortNames.withoutPackage(CauseFormatter.name(growth.code()))
                + (perCall.isEmpty() ? "." : ", with " + perCall + " instructions per call.");
    }

    private static List<String> missingTests(ReportDocument report) {
        return new Account(report)
                .missingTests().stream()
                        .flatMap(tests -> tests.names().stream())
                        .distinct()
                        .toList();
    }

    /** Whether any suite has rows that neither pass nor fail. */
    static boolean hasUncheckedTests(ReportDocument report) {
        return report.suites().stream()
                .anyMatch(suite -> !suite.checked().notChecked().isEmpty());
    }

    /** For example {@code no test could be checked (new or edited)}. */
    static String noTestChecked(ReportDocument report) {
        return "no test could be checked" + (hasUncheckedTests(report) ? " (" + reasons(report) + ")" : "");
    }

    private static String reasons(ReportDocument report) {
        return report.suites().stream()
                .flatMap(suite -> suite.checked().notChecked().stream())
                .map(row -> word(row.reason()))
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    /** Every row that was not checked, with its reason, and the initialisers that were not counted. */
    static Section details(ReportDocument report, Prominence prominence) {
        Table rows = Table.light().listing("test");
        rows.header().text("name").text("reason");
        for (TestSuite suite : report.suites()) {
            suite.checked()
                    .notChecked()
                    .forEach(row -> rows.row().add(Cell.code(row.name())).text(word(row.reason())));
            suite.checked()
                    .absent()
                    .forEach(name -> rows.row().add(Cell.code(name)).text("did not run"));
        }
        missingTests(report).forEach(name -> rows.row().add(Cell.code(name)).text("counts are missing"));
        List<String> initialisers = report.suites().stream()
                .flatMap(suite -> suite.failedClasses().stream())
                .filter(UncountedRuns::isForeignInitialiser)
                .map(Coverage.Uncounted::className)
                .toList();
        return new Content()
                .labelled("Static initialisers of libraries and tests that were not counted:", initialisers)
                .labelled(
                        "Benchmarks that were left out to save time:",
                        new Content()
                                .items(new Account(report)
                                        .benchmarksOverBudget().stream()
                                                .map(Text::code)
                                                .toList()))
                .labelled("", rows)
                .toSection("Not checked", Tone.WARNING, prominence);
    }

    private static String word(Unchecked reason) {
        return switch (reason) {
            case FAILING -> "failing";
            case REPAIRED -> "failed when the baseline was saved";
            case NEW -> "new";
            case UNCOUNTED -> "not counted at the base";
            case OTHER_DATA -> "other test data";
            case RANDOM_DATA -> "random data";
            case EDITED -> "edited";
            case WAIVED -> "grew without a known cause";
        };
    }
}
