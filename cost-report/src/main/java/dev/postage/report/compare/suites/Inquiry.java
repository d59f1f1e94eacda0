package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.result.Note;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.Rerun;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The counts that stand for each test at both commits, before anything is confirmed.
 *
 * @param first the verdict on each module's first run
 * @param oldTests by module, for those in which the base's class files may run on the new code
 * @param oldVersions empty until the edited tests have been looked at
 * @param background by module, a run of the base's tests on the new code, for the hot methods on other threads
 */
record Inquiry(
        SuiteComparison comparison,
        List<ModuleVerdict> first,
        Map<String, OldTests> oldTests,
        Optional<OldVersions> oldVersions,
        NewTests newTests,
        Map<String, SuiteCost> background,
        List<Note> notes) {
    /** Judges the first runs. */
    static Inquiry of(SuiteComparison comparison) throws IOException, LimitException {
        List<ModuleVerdict> first = comparison.firstVerdicts();
        SavedSuites before = comparison.before();
        Map<String, OldTests> oldTests = new HashMap<>();
        for (ModuleVerdict module : first) {
            String name = module.module();
            if (name.equals(module.origin()) && before.baselines().containsKey(name)) {
                OldTests.of(name, module.judge().base(), before, comparison.now())
                        .ifPresent(tests -> oldTests.put(name, tests));
            }
        }
        return new Inquiry(comparison, first, oldTests, Optional.empty(), NewTests.NONE, Map.of(), List.of());
    }

    boolean hasOldTests(ModuleVerdict module) {
        return oldTests.containsKey(module.module());
    }

    OldVersions old() {
        return oldVersions.orElseGet(() -> OldVersions.none(comparison.before()));
    }

    /** Starts again from other first runs. */
    Inquiry judging(SuiteComparison other) throws IOException, LimitException {
        return new Inquiry(other, other.firstVerdicts(), oldTests, oldVersions, newTests, background, notes);
    }

    Inquiry with(OldVersions versions) {
        return new Inquiry(comparison, first, oldTests, Optional.of(versions), newTests, background, notes);
    }

    Inquiry with(NewTests tests) {
        return new Inquiry(comparison, first, oldTests, oldVersions, tests, background, notes);
    }

    Inquiry withBackground(Map<String, SuiteCost> runs) {
        return new Inquiry(comparison, first, oldTests, oldVersions, newTests, runs, notes);
    }

    Inquiry noting(Optional<Note> note) {
        List<Note> all = Stream.concat(notes.stream(), note.stream()).toList();
        return new Inquiry(comparison, first, oldTests, oldVersions, newTests, background, all);
    }

    /** What the changed methods cost in the tests, given the verdict on each module. */
    MethodWorkload inTests(Map<String, JudgedSuite> verdicts) {
        SavedMethodCosts saved = comparison.before().methodCosts();
        Map<String, ModuleBase> bases = new HashMap<>();
        first.forEach(module -> bases.put(module.module(), newTests.addTo(old().baseOf(module), module)));
        return newTests.addTo(new SavedMethodCosts(old().methods(), saved.rows(), saved.background()))
                .comparedWith(verdicts, bases, comparison.edits());
    }

    /** Whether both sides ran the module to its end, with all metrics and no further tests. */
    boolean isFit(Runs.Counted result, ModuleVerdict module) {
        SuiteCost earlier = result.earlier().get(module.origin());
        SuiteCost later = result.later().get(module.module());
        return earlier != null
                && later != null
                && later.metrics().containsAll(module.verdict().cost().metrics())
                && hasNoOtherTests(module.module(), earlier)
                && hasNoOtherTests(module.module(), later);
    }

    /** A run with tests that the first runs did not have says nothing about them. */
    boolean hasNoOtherTests(String module, SuiteCost run) {
        SavedSuites before = comparison.before();
        CountedSuites now = comparison.now();
        Set<String> known = Stream.concat(
                        before.baselines().get(module).testNames().values().stream()
                                .map(TestCost::withoutDynamicName),
                        Experiment.testsOf(now.suites().get(module)))
                .collect(Collectors.toSet());
        return Experiment.testsOf(run)
                .allMatch(row -> known.contains(row)
                        || Stream.concat(
                                        before.tests().ran().stream(),
                                        now.tests().outcomes().ran())
                                .anyMatch(test -> test.includes(module, row)));
    }

    /** The rows of a module that did the same work again, in a result that {@link #isFit}. */
    Rerun.OfBothCommits rerun(ModuleVerdict module, List<JudgedTest> rows, Runs.Counted result) {
        SavedSuite saved = SuiteBaseline.of(result.earlier().get(module.origin()))
                .named("base", module.judge().base().newName());
        SuiteCost later = saved.comparable(result.later().get(module.module()));
        return Rerun.OfBothCommits.of(rows, later, saved, comparison.edits().changes());
    }
}
