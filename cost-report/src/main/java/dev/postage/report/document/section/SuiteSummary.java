package dev.postage.report.document.section;

import dev.postage.report.cost.RowKind;
import dev.postage.report.document.NotCompared;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.LimitCheck.Outcome;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/** Counts the tests of one or more suites by their verdicts. */
final class SuiteSummary {
    private SuiteSummary() {}

    /** A row for each suite; empty unless there are several. */
    static Section table(List<TestSuite> suites, Prominence prominence) {
        Table table = Table.ruled();
        table.header().text("suite").numbers("tests and listeners").text("verdict");
        suites.forEach(suite -> table.row()
                .add(Cell.code(suite.label().orElse("")))
                .numbers(Numbers.whole(suite.tests().size()))
                .text(verdict(List.of(suite))));
        return (suites.size() > 1 ? new Content().gap().add(table) : new Content())
                .toSection("Test suites", Tone.STRONG, prominence);
    }

    /** For example {@code 5 tests and listeners: 1 over a limit}. */
    static String of(List<TestSuite> suites) {
        String subject = subject(suites);
        return (suites.size() == 1 ? suites.get(0).withLabel(subject) : subject + " in " + suites.size() + " suites")
                + ": " + verdict(suites);
    }

    private static String subject(List<TestSuite> suites) {
        Map<RowKind, Long> rows = suites.stream()
                .flatMap(suite -> suite.tests().stream())
                .collect(Collectors.groupingBy(
                        test -> test.request().map(TestSuite.Request::kind).orElse(RowKind.TEST),
                        TreeMap::new,
                        Collectors.counting()));
        if (rows.containsKey(RowKind.ENDPOINT) || rows.containsKey(RowKind.JOB)) {
            return PlainText.enumerated(rows.entrySet().stream()
                    .map(kind -> PlainText.counted(
                            kind.getValue(), kind.getKey().name().toLowerCase(Locale.ROOT)))
                    .toList());
        }
        int tests = sum(suites, suite -> suite.tests().size());
        return tests == 1 ? "1 test or listener" : Numbers.whole(tests) + " tests and listeners";
    }

    static String verdict(List<TestSuite> suites) {
        List<String> parts = new ArrayList<>();
        addUnlessZero(
                parts,
                sum(
                        suites,
                        suite -> suite.outcome() == ExitCode.LIMIT_BREACHED
                                ? tests(suite, Outcome.BROKEN).size()
                                : 0),
                "over a limit");
        long incomparable = suites.stream()
                .map(TestSuite::outcome)
                .filter(outcome -> outcome != ExitCode.LIMIT_BREACHED && outcome != ExitCode.WITHIN_LIMITS)
                .count();
        if (incomparable > 0) {
            parts.add((suites.size() == 1 ? "" : PlainText.counted(incomparable, "suite") + " ") + "not comparable");
        }
        if (parts.isEmpty()) {
            parts.addAll(passed(suites));
        }
        long notices = SuiteNotices.count(suites);
        if (notices > 0) {
            parts.add(PlainText.counted(notices, "notice"));
        }
        addUnlessZero(parts, sum(suites, suite -> suite.leftOut().size()), "more left out");
        addCaveats(parts, suites);
        return String.join(", ", parts);
    }

    private static void addCaveats(List<String> parts, List<TestSuite> suites) {
        List<NotCompared> gaps =
                suites.stream().flatMap(suite -> suite.notCompared().stream()).toList();
        addUnlessZero(parts, gaps.stream().mapToInt(gap -> gap.failing().size()).sum(), "now failing");
        addUnlessZero(
                parts, gaps.stream().mapToInt(gap -> gap.vanished().size()).sum(), "more no longer called");
        if (sum(suites, suite -> suite.snapshots().size()) > 0) {
            parts.add("from a snapshot");
        }
        List<String> changes = gaps.stream()
                .flatMap(gap -> gap.changes().stream())
                .map(change ->
                        change.code().className() + "." + change.code().method().orElse(""))
                .distinct()
                .toList();
        if (!changes.isEmpty()) {
            parts.add("changed code NOT CHECKED: " + PlainText.abridged(changes, ", ", 1));
        }
    }

    private static List<String> passed(List<TestSuite> suites) {
        int unchecked = sum(suites, SuiteSummary::unchecked);
        if (unchecked == 0) {
            return List.of(sum(suites, suite -> suite.limits().size()) == 0 ? "no limits" : "within limits");
        }
        List<String> parts = new ArrayList<>();
        addUnlessZero(parts, sum(suites, suite -> tests(suite, Outcome.HELD).size()), "within limits");
        addUnlessZero(parts, unchecked, "not checked");
        return parts;
    }

    /** How many tests have limits of which none could be checked. */
    static int unchecked(TestSuite suite) {
        Set<String> unchecked = tests(suite, Outcome.UNCHECKED);
        if (!unchecked.isEmpty()) {
            unchecked.removeAll(tests(suite, Outcome.HELD));
        }
        return unchecked.size();
    }

    private static Set<String> tests(TestSuite suite, Outcome outcome) {
        return suite.limits(outcome).stream()
                .map(check -> check.name() + check.descriptor())
                .collect(Collectors.toCollection(HashSet::new));
    }

    private static int sum(List<TestSuite> suites, ToIntFunction<TestSuite> count) {
        return suites.stream().mapToInt(count).sum();
    }

    private static void addUnlessZero(List<String> parts, int tests, String verdict) {
        if (tests > 0) {
            parts.add(Numbers.whole(tests) + " " + verdict);
        }
    }
}
