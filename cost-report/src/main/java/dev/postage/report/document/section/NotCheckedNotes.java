package dev.postage.report.document.section;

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
import dev.postage.report.result.ChangedCode;
import dev.postage.report.result.Checked;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.Coverage;
import dev.postage.report.runs.UncountedRuns;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Rule;
import dev.postage.report.verdict.Severity;
import dev.postage.report.verdict.SuiteGapRules;
import dev.postage.report.verdict.Unchecked;
import dev.postage.report.verdict.overall.ExitPolicy;
import dev.postage.report.verdict.overall.MissingTests;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a report has not checked. Rows that are new, failing or waived have notes in {@code SuiteWarnings}. */
public final class NotCheckedNotes {
    private static final int MAX_NAMED = 3;

    private NotCheckedNotes() {}

    /** The notes that a reader must see first, because they may be the reason for the exit code. */
    static List<String> brief(Result report) {
        List<String> notes = new ArrayList<>(editedGrowth(report));
        String missing = "NOT CHECKED, because counts are missing on one side or both: %s." + remedy(report);
        notes.addAll(PlainText.noteOn(report.gaps().testNames(), "test", missing));
        List<String> benchmarks = report.gaps().benchmarks();
        if (!benchmarks.isEmpty()) {
            notes.add("NOT CHECKED, to save time: " + PlainText.abridged(benchmarks, "; ", 1, "benchmark")
                    + ". To measure every benchmark, add --all-benchmarks.");
        }
        return notes;
    }

    /** Whether the result has no verdict only because something was counted without a limit. */
    public static boolean lacksLimits(Result report) {
        return report.outcome() == ExitCode.NOT_COMPARABLE
                && report.differences().isEmpty()
                && !report.gaps().unlimited().isEmpty()
                && report.measured().stream().allMatch(row -> row.verdict().exitCode() == ExitCode.WITHIN_LIMITS)
                && (report.suites().isEmpty() || breaks(report, ExitPolicy.NO_LIMIT));
    }

    /** Whether the result has no verdict, and edited tests are a reason. */
    static boolean hasDoubtfulEdits(Result report) {
        return report.outcome() == ExitCode.NOT_COMPARABLE && breaks(report, SuiteGapRules.EDITED_TESTS);
    }

    private static boolean breaks(Result report, Rule<?> rule) {
        return report.suites().stream()
                .anyMatch(suite -> suite.checked().missing().gapRules().contains(rule.name()));
    }

    private static String remedy(Result report) {
        if (breaks(report, ExitPolicy.UNCOUNTABLE_TESTS)) {
            return " They may use a changed method, library or resource that no other test checks. First merge a"
                    + " test of it that Postage can count.";
        }
        return report.gaps().tests().stream().anyMatch(MissingTests::mayHaveRunChange)
                ? " Changed code may have run there. If a test is flaky, run the command again."
                : "";
    }

    /** One notice for each of the few changes whose edited tests grew most. */
    private static List<String> editedGrowth(Result report) {
        Comparator<Checked.Growth> worstFirst = Comparator.comparingInt(
                        (Checked.Growth growth) -> Severity.rank(growth.metric()))
                .thenComparing(
                        growth -> Severity.factor(growth.now(), Optional.of(growth.before())),
                        Comparator.reverseOrder());
        Map<ChangedCode, List<Checked.Row>> byChange = rows(report)
                .filter(row -> row.growth().isPresent())
                .sorted(Comparator.comparing(row -> row.growth().orElseThrow(), worstFirst))
                .collect(Collectors.groupingBy(
                        row -> row.growth().orElseThrow().code(), LinkedHashMap::new, Collectors.toList()));
        return byChange.values().stream()
                .limit(MAX_NAMED)
                .map(NotCheckedNotes::notice)
                .toList();
    }

    private static String notice(List<Checked.Row> rows) {
        Checked.Row worst = rows.getFirst();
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

    /** The rows of all suites that neither pass nor fail. */
    static Stream<Checked.Row> rows(Result report) {
        return report.suites().stream().flatMap(suite -> suite.checked().compared().notChecked().stream());
    }

    /** Whether any suite has rows that neither pass nor fail. */
    static boolean hasUncheckedTests(Result report) {
        return rows(report).findAny().isPresent();
    }

    /** For example {@code no test could be checked (new or edited)}. */
    static String noTestChecked(Result report) {
        String reasons = rows(report).map(row -> word(row.reason())).distinct().collect(Collectors.joining(" or "));
        return "no test could be checked" + (hasUncheckedTests(report) ? " (" + reasons + ")" : "");
    }

    /** Every row that was not checked, with its reason, and the initialisers that were not counted. */
    static Section details(Result report, Prominence prominence) {
        Table table = Table.light().listing("test");
        table.header().text("name", "reason");
        BiConsumer<String, String> add =
                (name, reason) -> table.row().add(Cell.code(name)).text(reason);
        for (TestSuite suite : report.suites()) {
            suite.checked().compared().notChecked().forEach(row -> add.accept(row.name(), word(row.reason())));
            suite.checked().compared().absent().forEach(name -> add.accept(name, "did not run"));
        }
        report.gaps().testNames().forEach(name -> add.accept(name, "counts are missing"));
        List<Text> benchmarks =
                report.gaps().benchmarks().stream().map(Text::code).toList();
        List<String> initialisers = report.suites().stream()
                .flatMap(suite -> suite.failedClasses().stream())
                .filter(UncountedRuns::isForeignInitialiser)
                .map(Coverage.Uncounted::className)
                .toList();
        return new Content()
                .labelled("Static initialisers of libraries and tests that were not counted:", initialisers)
                .labelled("Benchmarks that were left out to save time:", new Content().items(benchmarks))
                .labelled("", table)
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
