package dev.postage.report.compare.suites;

import dev.postage.report.cost.code.Edits;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.suite.RowKind;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the rows that are about to fail once more, on both sides. Each row takes its result from the cheapest run
 * that can settle it, whatever the other rows need.
 *
 * @param first the working tree's first run
 * @param notes receives a sentence if some rows could not be counted again
 */
record Recount(SuiteCounter base, SuiteCounter now, SavedSuites before, CountedSuites first, Edits edits, List<String> notes) {
    /** A test that both build tools can select by its name. */
    private static final Pattern SELECTABLE = Pattern.compile("([\\w.$]+)\\.([\\w ]+)");

    private static final int MAX_NAMED = 3;

    /** Which tests run again. */
    private enum Scope {
        /**
         * Those of the suspects' classes. That can confirm growth but not clear it, since other tests may prepare it.
         */
        CLASSES,

        /** Those that both commits have, so that adding, editing or deleting a test moves no work to another. */
        SHARED_TESTS,

        ALL_TESTS
    }

    /**
     * The first verdict on a module.
     *
     * @param suspects the rows to count again
     * @param settled receives their second counts
     */
    record Case(
            String module,
            ModuleJudge judge,
            JudgedSuite verdict,
            List<JudgedTest> suspects,
            Map<MethodKey, JudgedTest> settled) {
        Case(String module, ModuleJudge judge, JudgedSuite verdict, Predicate<MethodKey> rows) {
            this(
                    module,
                    judge,
                    verdict,
                    verdict.suspects().stream()
                            .filter(row -> rows.test(row.cost().method()))
                            .toList(),
                    new HashMap<>());
        }

        Stream<JudgedTest> open() {
            return suspects.stream()
                    .filter(row -> !settled.containsKey(row.cost().method()));
        }
    }

    /** The final verdict on each module. */
    Map<String, JudgedSuite> settle(List<Case> cases) throws IOException, LimitException, InterruptedException {
        String reason = "";
        for (Scope scope : Scope.values()) {
            try {
                count(
                        scope,
                        cases.stream()
                                .filter(each -> !due(scope, each).isEmpty())
                                .toList());
            } catch (LaunchException | IOException e) {
                reason = " The reason: " + e.getMessage().replace('\n', ' ');
            }
        }
        addNote(cases.stream().flatMap(Case::open).map(Recount::nameOf).toList(), reason);
        Map<String, JudgedSuite> verdicts = new LinkedHashMap<>();
        for (Case each : cases) {
            Rerun rerun = new Rerun.OfBothCommits(each.settled());
            verdicts.put(
                    each.module(),
                    each.suspects().stream().allMatch(rerun::confirms)
                            ? each.verdict()
                            : each.judge().judge(rerun));
        }
        return verdicts;
    }

    /** Growth outside the changed code is more often chance, and two ways to confirm it would double its odds. */
    private List<JudgedTest> due(Scope scope, Case module) {
        return switch (scope) {
            case CLASSES ->
                module.open()
                        .filter(row -> row.cost().row().kind() == RowKind.TEST
                                || row.cost().isSetUp())
                        .filter(row -> module.verdict().causes().stream()
                                .noneMatch(cause ->
                                        cause.unmeasured().contains(row.cost().method())))
                        .toList();
            case SHARED_TESTS ->
                unshared(module).findAny().isPresent() ? module.open().toList() : List.of();
            case ALL_TESTS -> module.open().toList();
        };
    }

    /** The tests that are new, edited or gone, as {@code package.Class#method} and by their names on both sides. */
    private Stream<String> unshared(Case module) {
        Set<String> suspects = module.suspects().stream().map(Recount::nameOf).collect(Collectors.toSet());
        Map<String, String> different = module.verdict().tests().stream()
                .filter(row -> row.cost().row().kind() == RowKind.TEST
                        && (row.runsBefore() == 0 || row.edited())
                        && !suspects.contains(nameOf(row)))
                .collect(Collectors.toMap(row -> BaseCommit.nameOf(row.cost()), Recount::nameOf));
        Stream<String> atBase = Stream.ofNullable(before.baselines().get(module.module()))
                .flatMap(saved -> saved.testNames().entrySet().stream())
                .filter(test ->
                        different.containsKey(module.judge().base().newName().apply(test.getKey())))
                .map(Map.Entry::getValue);
        return Stream.of(different.values().stream(), atBase, module.verdict().account().absent().stream())
                .flatMap(some -> some)
                .filter(name -> !suspects.contains(name))
                .distinct()
                .map(SELECTABLE::matcher)
                .filter(Matcher::matches)
                .map(name -> name.group(1) + "#" + name.group(2));
    }

    private void count(Scope scope, List<Case> cases) throws LaunchException, IOException, InterruptedException {
        if (cases.isEmpty()) {
            return;
        }
        Set<String> classes = scope == Scope.CLASSES ? classesOf(cases) : Set.of();
        List<String> excluded = scope == Scope.ALL_TESTS
                ? List.of()
                : cases.stream().flatMap(this::unshared).toList();
        boolean slow = !first.recounted().isEmpty();
        Map<String, SuiteCost> later =
                now.recount(cases.stream().map(Case::module).toList(), classes, excluded, slow);
        Map<String, SuiteCost> earlier = base.recount(
                cases.stream().map(each -> each.judge().base().module()).toList(), classes, excluded, slow);
        for (Case each : cases) {
            SuiteCost atBase = earlier.get(each.judge().base().module());
            if (later.containsKey(each.module()) && atBase != null && atBase.isComplete()) {
                settle(scope, each, atBase, later.get(each.module()));
            }
        }
    }

    private Set<String> classesOf(List<Case> cases) {
        return ReportedTest.classesOf(cases.stream()
                .flatMap(each -> due(Scope.CLASSES, each).stream())
                .map(row -> new ReportedTest("", row.cost().method().className(), ""))
                .toList());
    }

    private void settle(Scope scope, Case module, SuiteCost earlier, SuiteCost later) {
        if (later.metrics().containsAll(module.verdict().cost().metrics()) && hasNoOtherTests(module, earlier, later)) {
            SavedSuite saved = SuiteBaseline.of(earlier)
                    .named("base", module.judge().base().newName());
            List<JudgedTest> due = due(scope, module);
            Rerun.OfBothCommits rerun = Rerun.OfBothCommits.of(due, saved.comparable(later), saved, edits.changes());
            due.stream()
                    .filter(scope == Scope.CLASSES ? rerun::confirms : rerun::covers)
                    .map(row -> row.cost().method())
                    .forEach(row -> module.settled().put(row, rerun.rows().get(row)));
        }
    }

    /** A run with tests that the first did not have says nothing about the first. */
    private boolean hasNoOtherTests(Case module, SuiteCost earlier, SuiteCost later) {
        String name = module.module();
        return ranOnly(earlier, before.baselines().get(name).testNames().values().stream(), before.ran(), name)
                && ranOnly(
                        later,
                        module.verdict().tests().stream().map(Recount::nameOf),
                        first.outcomes().ran().toList(),
                        name);
    }

    private static boolean ranOnly(
            SuiteCost suite, Stream<String> counted, List<ReportedTest> reported, String module) {
        Set<String> known = counted.map(TestCost::withoutDynamicName).collect(Collectors.toSet());
        return suite.tests().stream()
                .filter(row -> row.row().kind() == RowKind.TEST)
                .map(row -> TestCost.withoutDynamicName(TestCost.nameOf(row.method())))
                .allMatch(row -> known.contains(row) || reported.stream().anyMatch(test -> test.includes(module, row)));
    }

    void addNote(List<String> unsettled, String reason) {
        if (!unsettled.isEmpty()) {
            notes.add("Could not be counted again at both commits, so chance was not ruled out: "
                    + PlainText.abridged(unsettled, "; ", MAX_NAMED, "test") + "." + reason);
        }
    }

    private static String nameOf(JudgedTest row) {
        return TestCost.nameOf(row.cost().method());
    }
}
