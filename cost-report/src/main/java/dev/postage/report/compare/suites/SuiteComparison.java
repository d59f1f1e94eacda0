package dev.postage.report.compare.suites;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.code.changes.Edits;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.document.Account;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.account.SuiteBooks;
import dev.postage.report.verdict.cause.BaseCommit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the ordinary tests of two commits, module by module.
 *
 * @param base the name of the earlier commit
 * @param unchangedFiles the names of the files that are the same at both commits
 * @param limits the limits as the user wrote them; each applies in the modules that have a matching test
 * @param strict whether small growth fails too
 * @param inShard whether these are only some of the tests
 * @param buildPassed whether the user's own build has passed, so that a failing test or module is only not checked
 */
public record SuiteComparison(
        String base,
        SavedSuites before,
        CountedSuites now,
        MovedTests moved,
        Edits edits,
        HotPaths hot,
        ChangedFiles files,
        Set<String> unchangedFiles,
        List<String> limits,
        boolean strict,
        boolean inShard,
        boolean buildPassed) {

    /**
     * Adds one report for each module with tests, and one for each test or module that has begun to fail.
     *
     * @param earlier runs the tests of the base again, as {@code later} does those of the working tree
     * @return what the changed methods cost in the tests and on other threads
     * @throws LimitException if a limit cannot apply to tests
     */
    public List<MethodWorkload> addTo(Findings findings, SuiteCounter earlier, SuiteCounter later)
            throws IOException, LimitException, InterruptedException {
        Map<String, ReportDocument> failures = newFailures();
        OpenQuestions.Settled settled = new EqualData(earlier, later, findings)
                .applyTo(questions(earlier, later))
                .settle(findings);
        Map<String, JudgedSuite> verdicts = withChangedMethods(settled.verdicts());
        UncountedTests uncounted = new UncountedTests(this, verdicts.values());
        boolean sameProduct = files.areTestsOrDocuments() && edits.changes().isEmpty();
        verdicts.forEach((module, verdict) -> {
            ReportDocument report = uncounted.report(module, verdict);
            findings.put(label(module), sameProduct ? new Account(report).needingNoCheck() : report);
        });
        findings.uncountableModules().addAll(uncounted.uncountableModules());
        failures.forEach(findings::put);
        return settled.workloads();
    }

    /** Judges the first runs. */
    OpenQuestions questions(SuiteCounter earlier, SuiteCounter later) throws IOException, LimitException {
        List<ModuleVerdict> first = new ArrayList<>();
        for (Map.Entry<String, SuiteCost> suite : now.suites().entrySet()) {
            Set<String> sameSource = suite.getValue().code().files().testsFrom(unchangedFiles);
            first.add(ModuleVerdict.of(suite.getKey(), judgeOf(suite.getKey(), before, suite.getValue(), sameSource)));
        }
        return new OpenQuestions(
                this,
                first,
                new Experiment(earlier, later, this, first),
                newFailures().isEmpty());
    }

    /** The same with other first runs of some modules, and with more tests whose data is unequal. */
    SuiteComparison with(Map<String, SuiteCost> earlier, Map<String, SuiteCost> later, List<ReportedTest> unequal) {
        SavedSuites then = before.updated(earlier);
        CountedSuites today = now.updated(later, unequal);
        return new SuiteComparison(
                base, then, today, moved, edits, hot, files, unchangedFiles, limits, strict, inShard, buildPassed);
    }

    /** Any module's tests may run a changed method. Each gets those that it has checked, and the first also gets the rest. */
    private Map<String, JudgedSuite> withChangedMethods(Map<String, JudgedSuite> settled) {
        Map<String, JudgedSuite> verdicts = new LinkedHashMap<>(settled);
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
        return verdicts;
    }

    /** The root's usual label must not replace a module of the same name. */
    private String label(String module) {
        String root = now.suites().containsKey("tests") ? "." : "tests";
        return module.isEmpty() ? root : module;
    }

    private Map<String, ReportDocument> newFailures() {
        if (buildPassed) {
            return Map.of();
        }
        Stream<Failed> tests = now.failing().stream()
                .filter(test -> !before.failing().contains(test)
                        && (before.ran().contains(test) || !before.troubles().containsKey(test.module())))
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

    /**
     * @param earlier the counts of the base to compare with
     * @param sameSource as in {@link BaseCommit}
     */
    ModuleJudge judgeOf(String module, SavedSuites earlier, SuiteCost suite, Set<String> sameSource) {
        String origin = moved.origin(module);
        ModuleBase counts = earlier.baselines().containsKey(module)
                ? ModuleBase.of(
                        origin,
                        Baselines.isName(base) ? base : "base",
                        earlier.baselines().get(module),
                        earlier,
                        suite)
                : ModuleBase.none(origin);
        Predicate<MethodKey> then = among(before.unfinished(), module);
        BaseCommit commit = new BaseCommit(
                base,
                earlier.methodCosts().rowsOf(counts.methodCosts(), edits),
                then,
                then.or(among(now.unfinished(), module))
                        .or(row -> before.troubles().containsKey(module)),
                row -> now.statuses().get(new ReportedTest(module, row.className(), row.name()))
                        == TestStatus.UNEQUAL_DATA,
                edits.methods(),
                sameSource,
                inlinedIn(module, suite));
        return new ModuleJudge(commit.inlined().addTo(suite), counts, commit, limits, strict);
    }

    /** The changed inline functions in a run of a module on the new code. */
    InlinedChanges inlinedIn(String module, SuiteCost run) {
        return InlinedChanges.of(
                run.code(),
                now.suites().getOrDefault(module, run).code(),
                edits,
                before.testCode().inlining());
    }

    private static Predicate<MethodKey> among(List<ReportedTest> tests, String module) {
        return row -> tests.stream().anyMatch(test -> test.isRunOf(module, row));
    }
}
