package dev.postage.report.compare.suites;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.Edits;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.document.Account;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.document.text.ShortNames;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.account.MissingTests;
import dev.postage.report.verdict.account.SuiteBooks;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.suite.SameTestVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the ordinary tests of two commits, module by module.
 *
 * @param base the name of the earlier commit
 * @param unchangedFiles the names of the files that are the same at both commits
 * @param limits the limits as the user wrote them; each applies in the modules that have a matching test
 * @param strict whether small growth fails too
 */
public record SuiteComparison(
        String base,
        SavedSuites before,
        CountedSuites now,
        MovedTests moved,
        Edits edits,
        Set<String> unchangedFiles,
        List<String> limits,
        boolean strict) {

    private static final int MAX_NAMED = 3;

    /**
     * Adds one report for each module with tests, and one for each test or module that has begun to fail.
     *
     * @param earlier runs the tests of the base again, as {@code later} does those of the working tree
     * @return what the changed methods cost in the tests and on other threads
     * @throws LimitException if a limit cannot apply to tests
     */
    public List<MethodWorkload> addTo(Findings findings, SuiteCounter earlier, SuiteCounter later)
            throws IOException, LimitException, InterruptedException {
        List<Recount.Case> first = new ArrayList<>();
        for (Map.Entry<String, SuiteCost> suite : now.suites().entrySet()) {
            ModuleJudge judge = judgeOf(
                    suite.getKey(),
                    suite.getValue(),
                    suite.getValue().code().files().testsFrom(unchangedFiles));
            first.add(new Recount.Case(suite.getKey(), judge, judge.judge(new Rerun.NotTried()), row -> true));
        }
        Recount recount = new Recount(earlier, later, before, now, edits, findings.notes());
        SameTestTrial trial = new SameTestTrial(this, recount, findings.background());
        Map<String, JudgedSuite> verdicts = settle(first, trial.run(first), recount, findings);
        MethodWorkload background = new BackgroundComparison(this, recount, trial).compare(first, verdicts);
        addChangedMethods(verdicts);
        verdicts.forEach((module, verdict) -> findings.put(label(module), report(module, verdict)));
        newFailures().forEach(findings::put);
        Map<String, ModuleBase> bases = first.stream()
                .collect(Collectors.toMap(
                        Recount.Case::module, each -> each.judge().base()));
        return List.of(before.methodCosts().comparedWith(verdicts, bases, edits), background);
    }

    /** An edited test is decided by its version at the base, and any other suspect by counting it again. */
    private Map<String, JudgedSuite> settle(
            List<Recount.Case> first, Map<String, SameTestVerdict> trials, Recount recount, Findings findings)
            throws IOException, LimitException, InterruptedException {

        Map<String, JudgedSuite> verdicts = recount.settle(first.stream()
                .map(each -> trials.containsKey(each.module())
                        ? new Recount.Case(
                                each.module(),
                                each.judge(),
                                each.verdict(),
                                Predicate.not(trials.get(each.module()).decided()::contains))
                        : each)
                .toList());
        trials.forEach((module, trial) -> verdicts.put(module, trial.applyTo(verdicts.get(module))));
        List<String> decided = trials.values().stream()
                .flatMap(trial -> trial.decided().stream())
                .map(TestCost::nameOf)
                .map(ShortNames::withoutPackage)
                .sorted()
                .toList();
        if (!decided.isEmpty()) {
            boolean fails = trials.keySet().stream()
                    .anyMatch(module -> !verdicts.get(module).suspects().isEmpty());
            (fails ? findings.notes() : findings.background())
                    .add("Tests were edited, so their version at " + base + " was counted on both sides: "
                            + PlainText.abridged(decided, "; ", MAX_NAMED, "test") + ".");
        }
        List<String> open = verdicts.values().stream()
                .flatMap(verdict -> verdict.tests().stream())
                .filter(row -> row.editedGrowth().isPresent())
                .map(row -> ShortNames.withoutPackage(TestCost.nameOf(row.cost().method())))
                .toList();
        if (!open.isEmpty()) {
            findings.notes()
                    .add("The tests of " + base
                            + " cannot decide this, because they do not run on the new code, or miss its new work: "
                            + PlainText.abridged(open, "; ", 1, "test") + ".");
        }
        return verdicts;
    }

    private ReportDocument report(String module, JudgedSuite verdict) {
        List<ReportedTest> missing = Stream.concat(now.missing().stream(), before.missing().stream())
                .filter(test -> test.module().equals(module))
                .toList();
        if (missing.isEmpty()) {
            return ReportDocument.of(verdict, false);
        }
        JudgedSuite accounted =
                MissingTests.accountFor(row -> missing.stream().anyMatch(test -> test.includes(module, row)), verdict);
        boolean lostJvm = !verdict.cost().unfinishedFiles().isEmpty()
                || now.missing().stream().anyMatch(test -> test.module().equals(module) && test.isWholeClass());
        List<String> names =
                missing.stream().map(ReportedTest::label).distinct().sorted().toList();
        return new Account(ReportDocument.of(accounted, false))
                .lacking(MissingTests.of(names, accounted, edits.changes(), lostJvm));
    }

    /** Any module's tests may run a changed method. Each gets those that it has checked, and the first also gets the rest. */
    private void addChangedMethods(Map<String, JudgedSuite> verdicts) {
        List<CodeChange> changed =
                SuiteBooks.withoutStartup(edits.changes(), now.suites().values());
        String first = verdicts.keySet().stream().findFirst().orElse("");
        verdicts.replaceAll((module, judged) -> {
            Set<MethodKey> checked = changed.isEmpty() || module.equals(first)
                    ? Set.of()
                    : judged.account().withChanged(changed).checkedCode(judged.tests());
            return judged.with(judged.account()
                    .withChanged(changed.stream()
                            .filter(change -> module.equals(first) || checked.contains(change.key()))
                            .toList()));
        });
    }

    /** The root's usual label must not replace a module of the same name. */
    private String label(String module) {
        String root = now.suites().containsKey("tests") ? "." : "tests";
        return module.isEmpty() ? root : module;
    }

    private Map<String, ReportDocument> newFailures() {
        Stream<Failed> tests = now.failing().stream()
                .filter(test ->
                        !before.failing().contains(test) && !before.troubles().containsKey(test.module()))
                .map(test -> new Failed(
                        test.label(),
                        "the test fails: " + now.outcomes().failures().get(test)));
        Stream<Failed> modules = now.newlyBroken(before).stream()
                .map(module -> new Failed(
                        label(module),
                        "the module " + now.troubles().get(module).problem()));
        Map<String, ReportDocument> reports = new TreeMap<>();
        Stream.concat(tests, modules)
                .forEach(failed ->
                        reports.put(failed.scenario(), ReportDocument.of(new Report(List.of(failed), false))));
        return reports;
    }

    /** @param sameSource as in {@link BaseCommit} */
    ModuleJudge judgeOf(String module, SuiteCost suite, Set<String> sameSource) {
        String origin = moved.origin(module);
        ModuleBase earlier = before.baselines().containsKey(module)
                ? ModuleBase.of(
                        origin,
                        Baselines.isName(base) ? base : "base",
                        before.baselines().get(module),
                        before.methodCosts().rows().getOrDefault(origin, Map.of()),
                        suite)
                : ModuleBase.none(origin);
        Predicate<MethodKey> then = among(before.unfinished(), module);
        BaseCommit commit = new BaseCommit(
                base,
                before.methodCosts().rowsOf(earlier.methodCosts(), edits),
                then,
                then.or(among(now.unfinished(), module))
                        .or(row -> before.troubles().containsKey(module)),
                edits.methods(),
                sameSource);
        return new ModuleJudge(suite, earlier, commit, limits, strict);
    }

    private static Predicate<MethodKey> among(List<ReportedTest> tests, String module) {
        return row -> tests.stream().anyMatch(test -> test.isRunOf(module, row));
    }
}
