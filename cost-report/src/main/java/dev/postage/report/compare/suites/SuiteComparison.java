package dev.postage.report.compare.suites;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.Edits;
import dev.postage.report.cost.code.Renames;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.document.Account;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.measure.suite.SuiteGate;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.account.MissingTests;
import dev.postage.report.verdict.account.SuiteBooks;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.util.ArrayList;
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
 * @param limits the limits as the user wrote them; each applies in the modules that have a matching test
 * @param strict whether small growth fails too
 */
public record SuiteComparison(
        String base, SavedSuites before, CountedSuites now, MovedTests moved, List<String> limits, boolean strict) {

    /**
     * One report for each module with tests, and one for each test or module that has begun to fail.
     *
     * @param recount counts the tests that are about to fail again
     * @param methods receives what the changed methods cost
     *  @throws LimitException if a limit cannot apply to tests
     */
    public Map<String, ReportDocument> reports(Recount recount, MethodComparison methods)
            throws IOException, LimitException, InterruptedException {
        Map<String, JudgedSuite> verdicts = new LinkedHashMap<>();
        for (String module : now.suites().keySet()) {
            verdicts.put(module, judge(module, Rerun.NONE, methods.edits()));
        }
        for (Map.Entry<String, Rerun> rerun : recount.suspectsOf(verdicts).entrySet()) {
            JudgedSuite first = verdicts.get(rerun.getKey());
            if (!first.suspects().stream().allMatch(rerun.getValue()::confirms)) {
                verdicts.put(rerun.getKey(), judge(rerun.getKey(), rerun.getValue(), methods.edits()));
            }
        }
        Map<String, ReportDocument> reports = new LinkedHashMap<>();
        addChangedMethods(verdicts, methods.edits());
        methods.add(before.methodCosts().comparedWith(verdicts, methods.edits()));
        verdicts.forEach((module, verdict) -> reports.put(label(module), report(module, verdict, methods.edits())));
        reports.putAll(newFailures());
        return reports;
    }

    private ReportDocument report(String module, JudgedSuite verdict, Edits edits) {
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
    private void addChangedMethods(Map<String, JudgedSuite> verdicts, Edits edits) {
        List<CodeChange> changed =
                SuiteBooks.withoutStartup(edits.changes(), now.suites().values());
        String first = verdicts.keySet().iterator().next();
        verdicts.replaceAll((module, judged) -> {
            Set<MethodKey> checked = judged.account().checkedCode(judged.tests());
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

    private JudgedSuite judge(String module, Rerun rerun, Edits edits) throws IOException, LimitException {
        SuiteCost suite = now.suites().get(module);
        Optional<SavedSuite> saved = Optional.ofNullable(before.baselines().get(module));
        Optional<SavedSuite> renamed =
                saved.map(it -> it.named(Baselines.isName(base) ? base : "base").renamedFor(suite));
        Predicate<MethodKey> then = among(before.unfinished(), module);
        BaseCommit commit = new BaseCommit(
                base,
                before.methodCosts().rowsOf(moved.origin(module), edits),
                then,
                then.or(among(now.unfinished(), module))
                        .or(row -> before.troubles().containsKey(module)));
        if (!saved.map(it -> it.details().keySet())
                .equals(renamed.map(it -> it.details().keySet()))) {
            commit = commit.renamed(new Renames(saved.orElseThrow().code(), suite.code())::ofRow);
        }
        return SuiteGate.judge(suite, renamed, commit, rerun, limitsOf(suite, saved.isPresent()), strict);
    }

    private static Predicate<MethodKey> among(List<ReportedTest> tests, String module) {
        return row -> tests.stream().anyMatch(test -> test.isRunOf(module, row));
    }

    private List<String> limitsOf(SuiteCost suite, boolean hasBaseline) throws LimitException {
        List<String> applicable = new ArrayList<>();
        for (String limit : limits) {
            ScopedLimit scoped = ScopedLimit.parse(limit);
            if (matches(scoped, suite) && (hasBaseline || !scoped.limit().needsBaseline())) {
                applicable.add(limit);
            }
        }
        return applicable;
    }

    private static boolean matches(ScopedLimit limit, SuiteCost suite) {
        return !suite.tests().stream().allMatch(test -> limit.fitsNone(test.names()));
    }
}
