package dev.postage.report.compare.suites;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.Edits;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.suite.SuiteGate;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.GrowthCause;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScopedLimit;
import dev.postage.report.verdict.Waiver;
import dev.postage.report.verdict.account.SuiteBooks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Compares the ordinary tests of two commits, module by module, as {@code postage read} compares them with a baseline.
 *
 * @param base the name of the earlier commit
 * @param limits the limits as the user wrote them; each applies in the modules that have a matching test
 * @param strict whether small growth fails too
 */
public record SuiteComparison(String base, SavedSuites before, CountedSuites now, List<String> limits, boolean strict) {
    /** More tests of one module than this do not grow together by chance. */
    private static final int MAX_SUSPECTS = 3;

    /**
     * One report for each module with tests, and one for each test or module that has begun to fail.
     *
     * @param counter runs the working tree's tests again
     * @param methods receives what the changed methods cost
     * @param scratch a folder for the baselines
     * @throws LimitException if a limit cannot apply to tests
     */
    public Map<String, ReportDocument> reports(SuiteCounter counter, MethodComparison methods, Path scratch)
            throws IOException, LimitException, InterruptedException {
        Map<String, JudgedSuite> verdicts = new LinkedHashMap<>();
        for (String module : now.suites().keySet()) {
            verdicts.put(module, judge(module, Optional.empty(), scratch));
        }
        Map<String, ReportDocument> failures = newFailures();
        if (failures.isEmpty()) {
            verdicts.putAll(judgeAgain(doubtful(verdicts), counter, scratch));
        }
        Map<String, ReportDocument> reports = new LinkedHashMap<>();
        addChangedMethods(verdicts, methods.edits());
        methods.add(before.methodCosts().comparedWith(verdicts, methods.edits()));
        verdicts.forEach((module, verdict) -> reports.put(label(module), ReportDocument.of(verdict, false)));
        reports.putAll(failures);
        return reports;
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

    /** The modules with a few suspects. There are none if another module fails the command anyway. */
    private static List<String> doubtful(Map<String, JudgedSuite> verdicts) {
        boolean certain = verdicts.values().stream()
                .anyMatch(verdict -> verdict.suspects().size() > MAX_SUSPECTS);
        return verdicts.keySet().stream()
                .filter(module -> !certain && !verdicts.get(module).suspects().isEmpty())
                .toList();
    }

    /** Runs whole modules, because a test on its own would pay for the caches that others usually fill. */
    private Map<String, JudgedSuite> judgeAgain(List<String> modules, SuiteCounter counter, Path scratch)
            throws LimitException, InterruptedException {
        Map<String, JudgedSuite> verdicts = new HashMap<>();
        if (modules.isEmpty()) {
            return verdicts;
        }
        try {
            CountedSuites again = counter.count(now.build().folders(modules));
            for (String module : modules) {
                verdicts.put(module, judge(module, again.finished(module), scratch));
            }
            return verdicts;
        } catch (LaunchException | IOException unusable) {
            // a second run can only clear suspects, so without one the first verdict stands
            return verdicts;
        }
    }

    private JudgedSuite judge(String module, Optional<SuiteCost> rerun, Path scratch)
            throws IOException, LimitException {
        SuiteCost suite = now.suites().get(module);
        Path folder = Files.createTempDirectory(scratch, "suite");
        Optional<String> baseline = Optional.of(Baselines.isName(base) ? base : "base")
                .filter(any -> before.baselines().containsKey(module));
        if (baseline.isPresent()) {
            before.restore(module, folder, baseline.get());
        }
        SuiteGate gate = new SuiteGate(
                folder, limitsOf(suite, baseline.isPresent()), baseline, Optional.empty(), Optional.of(strict));
        return withFailing(module, waiveUnfinished(module, gate.judge(suite, rerun)));
    }

    /** Only the build knows the failures at the base, and those outside the test method. */
    private JudgedSuite withFailing(String module, JudgedSuite judged) {
        List<ReportedTest> unfinished = Stream.concat(before.unfinished().stream(), now.unfinished().stream())
                .toList();
        return judged.with(judged.account()
                .withFailing(judged.tests().stream()
                        .filter(row -> row.grown().isEmpty())
                        .map(row -> row.cost().method())
                        .filter(row -> before.troubles().containsKey(module)
                                || unfinished.stream().anyMatch(test -> test.isRunOf(module, row)))
                        .toList()));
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

    /** A test that was cut short at the base costs more as soon as it gets further. */
    private JudgedSuite waiveUnfinished(String module, JudgedSuite judged) {
        UnaryOperator<JudgedTest> waive = row -> before.unfinished().stream()
                        .anyMatch(test -> test.isRunOf(module, row.cost().method()))
                ? row.waived(Waiver.UNFINISHED, base)
                : row;
        List<GrowthCause> causes = judged.causes().stream()
                .map(cause -> new GrowthCause(
                        cause.change(),
                        cause.tests().stream()
                                .map(waive)
                                .filter(row -> !row.grown().isEmpty())
                                .toList(),
                        cause.alternatives()))
                .filter(cause -> !cause.tests().isEmpty())
                .toList();
        return judged.explained(judged.tests().stream().map(waive).toList(), causes, judged.notices());
    }
}
