package dev.postage.report.compare.suites;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.compare.sides.TestFindings;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.result.Draft;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.UnreliableRows;
import dev.postage.report.verdict.overall.SuiteCoverageFinder;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Compares the ordinary tests of two commits, module by module.
 *
 * @param base the name of the earlier commit
 */
public record SuiteComparison(
        String base, SavedSuites before, CountedSuites now, MovedTests moved, BranchChange change, Terms terms) {

    /**
     * What the tests are held to.
     *
     * @param limits as the user wrote them; each applies in the modules that have a matching test
     * @param strict whether small growth fails too
     * @param inShard whether these are only some of the tests
     * @param buildPassed whether the user's own build has passed, so that a failing test or module is only not checked
     */
    public record Terms(List<String> limits, boolean strict, boolean inShard, boolean buildPassed) {}

    Edits edits() {
        return change.edits();
    }

    /** What the tests have shown, with what the changed methods cost in them and on other threads. */
    public record Compared(TestFindings findings, List<MethodWorkload> workloads) {}

    /**
     * Makes one report for each module with tests, and one for each test or module that has begun to fail.
     *
     * @param earlier runs the tests of the base again, as {@code later} does those of the working tree
     * @param countedBase the base's first run; empty if its counts came from the cache
     * @throws LimitException if a limit cannot apply to tests
     */
    public Compared compare(SuiteCounter earlier, SuiteCounter later, Optional<CountedSuites> countedBase)
            throws IOException, LimitException, InterruptedException {
        Map<String, Draft> failures = newFailures();
        RunawayWatch watch = new RunawayWatch(later.builds(), before, now);
        Inquiry firstRuns = Inquiry.of(this);
        Experiment experiment =
                new Experiment(earlier, new SuiteCounter(watch, later.commit(), later.agent()), firstRuns);
        OpenQuestions.Settled settled = new OpenQuestions(experiment, failures.isEmpty()).settle(firstRuns);

        Map<String, JudgedSuite> verdicts = withChangedMethods(settled.verdicts());
        UncountedTests uncounted = new UncountedTests(this, verdicts.values());
        Map<String, Draft> reports = new LinkedHashMap<>();
        verdicts.forEach((module, verdict) -> {
            Draft report = uncounted.report(module, verdict);
            reports.put(label(module), change.sparesProduct() ? report.needingNoCheck() : report);
        });
        reports.putAll(failures);
        List<String> unchecked = new ArrayList<>(now.lackingCounts());
        countedBase.map(CountedSuites::lackingCounts).ifPresent(unchecked::addAll);
        unchecked.addAll(before.troubles().keySet());
        TestFindings.Modules modules = new TestFindings.Modules(
                unchecked, uncounted.uncountableModules(), List.copyOf(settled.withSuspects()));
        return new Compared(
                new TestFindings(reports, settled.notes(), List.copyOf(settled.hotMethods()), modules, watch.found()),
                settled.workloads());
    }

    /** Judges the first runs. */
    List<ModuleVerdict> firstVerdicts() throws IOException, LimitException {
        List<ModuleVerdict> first = new ArrayList<>();
        for (Map.Entry<String, SuiteCost> suite : now.suites().entrySet()) {
            Set<String> sameSource = suite.getValue().code().files().testsFrom(change.unchangedFiles());
            first.add(ModuleVerdict.of(suite.getKey(), judgeOf(suite.getKey(), before, suite.getValue(), sameSource)));
        }
        return first;
    }

    /** A copy with other first runs of some modules, and with more tests whose data is unequal. */
    SuiteComparison with(Map<String, SuiteCost> earlier, Map<String, SuiteCost> later, List<ReportedTest> unequal) {
        return new SuiteComparison(base, before.updated(earlier), now.updated(later, unequal), moved, change, terms);
    }

    /** Any module's tests may run a changed method. Each gets those that it has checked, and the first also gets the rest. */
    private Map<String, JudgedSuite> withChangedMethods(Map<String, JudgedSuite> settled) {
        Map<String, JudgedSuite> verdicts = new LinkedHashMap<>(settled);
        List<CodeChange> changed = SuiteCoverageFinder.withoutStartup(
                edits().changes(), now.suites().values());
        String first = verdicts.keySet().stream().findFirst().orElse("");
        verdicts.replaceAll((module, judged) -> {
            Set<MethodKey> checked = changed.isEmpty() || module.equals(first)
                    ? Set.of()
                    : judged.coverage().withChanged(changed).checkedCode(judged.tests());
            return judged.with(judged.coverage()
                    .withChanged(changed.stream()
                            .filter(each -> module.equals(first) || checked.contains(each.key()))
                            .toList()));
        });
        return verdicts;
    }

    /** A module's label in the report. The root's usual label must not replace a module of the same name. */
    private String label(String module) {
        String root = now.suites().containsKey("tests") ? "." : "tests";
        return module.isEmpty() ? root : module;
    }

    private Map<String, Draft> newFailures() {
        if (terms.buildPassed()) {
            return Map.of();
        }
        Stream<Failed> tests = now.tests().failing().stream()
                .filter(test -> !before.tests().failing().contains(test)
                        && (before.tests().ran().contains(test)
                                || !before.troubles().containsKey(test.module())))
                .map(test -> new Failed(
                        test.label(),
                        "the test fails: "
                                + now.tests().outcomes().failures().get(test).description()));
        Stream<Failed> modules = now.newlyBroken(before).stream()
                .map(module -> new Failed(
                        label(module),
                        "the module " + now.troubles().get(module).problem()));
        Map<String, Draft> reports = new TreeMap<>();
        Stream.concat(tests, modules)
                .forEach(failed -> reports.put(failed.scenario(), Draft.of(new Report(List.of(failed), false))));
        return Collections.unmodifiableMap(reports);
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
        Predicate<MethodKey> then = among(before.tests().unfinished(), module);
        BaseCommit commit = new BaseCommit(
                base,
                earlier.methodCosts().rowsOf(counts.methodCosts(), edits()),
                new UnreliableRows(
                        then,
                        then.or(among(now.tests().unfinished(), module))
                                .or(_ -> before.troubles().containsKey(module)),
                        row -> now.tests().statuses().get(new ReportedTest(module, row.className(), row.name()))
                                == TestStatus.UNEQUAL_DATA),
                edits().methods(),
                sameSource,
                inlinedIn(module, suite),
                change.files().resources());
        return new ModuleJudge(commit.inlined().addTo(suite), counts, commit, terms.limits(), terms.strict());
    }

    /** The changed inline functions in a run of a module on the new code. */
    InlinedChanges inlinedIn(String module, SuiteCost run) {
        return InlinedChanges.of(
                run.code(),
                now.suites().getOrDefault(module, run).code(),
                edits(),
                before.classes().tests().inlining());
    }

    private static Predicate<MethodKey> among(List<ReportedTest> tests, String module) {
        return row -> tests.stream().anyMatch(test -> test.isRunOf(module, row));
    }
}
