package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.suite.EditedTests;
import dev.postage.report.verdict.suite.SameTestVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * The new tests that are the first to run a changed method, as they fare on the base. A test that does not pass there
 * has no counts, and stays new.
 *
 * @param trials by module
 * @param costs what the methods cost in those tests at the base; its table extends that of the {@link OldVersions}
 */
record NewTests(Map<String, Trial> trials, Optional<SavedMethodCosts> costs) {
    static final NewTests NONE = new NewTests(Map.of(), Optional.empty());

    /**
     * @param question has the verdict on the runs at both commits
     * @param replaced as in {@link SameTestVerdict}
     */
    record Trial(RowQuestion question, Map<MethodKey, JudgedTest> replaced) {}

    static Optional<RunRequest<Inquiry>> onTheBase(Inquiry known) {
        Edits edits = known.comparison().edits();
        Set<MethodKey> untested = new HashSet<>(edits.methods().keySet());
        untested.removeIf(method -> edits.methods().get(method).change().kind() != CodeChange.Kind.CHANGED);
        if (known.first().stream()
                .anyMatch(module -> !rowsRunning(untested, module).isEmpty())) {
            known.comparison()
                    .before()
                    .methodCosts()
                    .methodsByRow(edits, untested)
                    .forEach(untested::removeAll);
        }
        List<OldVersions.Request> asked = new ArrayList<>();
        for (ModuleVerdict module : known.first()) {
            List<JudgedTest> rows = rowsRunning(untested, module);
            if (!rows.isEmpty() && known.hasOldTests(module)) {
                asked.add(new OldVersions.Request(module, rows));
            }
        }
        if (asked.isEmpty()) {
            return Optional.empty();
        }
        Runs runs = runs(
                "to count new tests on the base",
                asked.stream().map(OldVersions.Request::module).toList(),
                asked.stream().map(OldVersions.Request::rows).toList());
        return RunRequest.of(runs, result -> known.with(judge(asked, result, known)));
    }

    private static List<JudgedTest> rowsRunning(Set<MethodKey> methods, ModuleVerdict module) {
        return module.verdict().tests().stream()
                .filter(row -> row.isTest()
                        && (row.runsBefore() == 0 || row.edited())
                        && !row.cost().isFailing())
                .filter(row -> !row.cost().costsOf(methods::contains).isEmpty())
                .toList();
    }

    private static Runs runs(String why, List<ModuleVerdict> modules, Collection<List<JudgedTest>> rows) {
        List<TestCost> tests =
                rows.stream().flatMap(List::stream).map(JudgedTest::cost).toList();
        return new Runs(why, Runs.Tests.NEW, modules, Recount.classesOf(tests));
    }

    private static NewTests judge(List<OldVersions.Request> asked, Runs.Counted result, Inquiry known)
            throws IOException, LimitException {
        SuiteComparison comparison = known.comparison();
        SavedSuites earlier =
                comparison.before().recounted(result.earlier(), known.old().methods());
        Map<String, Trial> trials = new LinkedHashMap<>();
        for (OldVersions.Request request : asked) {
            String module = request.module().module();
            if (known.isFit(result, request.module())) {
                ModuleVerdict both = ModuleVerdict.of(
                        module,
                        comparison.judgeOf(module, earlier, result.later().get(module), Set.of()));
                Map<MethodKey, JudgedTest> replaced = EditedTests.decidedBy(
                        both.verdict(), request.rows(), UnaryOperator.identity(), comparison.edits());
                trials.put(
                        module,
                        new Trial(RowQuestion.about(both, replaced::containsKey, /* ofOldTests= */ false), replaced));
            }
        }
        return new NewTests(trials, Optional.of(earlier.methodCosts()));
    }

    /** Counts those that are about to fail once more. */
    static Optional<RunRequest<Inquiry>> again(Inquiry known) {
        Collection<Trial> trials = known.newTests().trials().values();
        if (trials.stream().allMatch(trial -> trial.question().open().isEmpty())) {
            return Optional.empty();
        }
        Runs runs = runs(
                "to confirm a higher cost",
                trials.stream().map(trial -> trial.question().first()).toList(),
                trials.stream()
                        .map(trial -> List.copyOf(trial.replaced().values()))
                        .toList());
        return RunRequest.of(runs, result -> known.with(known.newTests().confirmed(result, known)));
    }

    private NewTests confirmed(Runs.Counted result, Inquiry known) {
        Map<String, Trial> all = new LinkedHashMap<>(trials);
        trials.forEach((module, trial) -> {
            RowQuestion question = trial.question();
            if (known.isFit(result, question.first())) {
                Rerun.OfBothCommits rows = known.rerun(question.first(), question.open(), result);
                Recount.Answer answer =
                        new Recount.Answer(result, result.later().get(module), rows, /* whole= */ true);
                all.put(module, new Trial(question.after(answer), trial.replaced()));
            }
        });
        return new NewTests(all, costs);
    }

    /** Lets the trial of a module decide in place of its rows, except for any whose old version fails already. */
    JudgedSuite applyTo(String module, JudgedSuite today) throws IOException, LimitException {
        Trial trial = trials.get(module);
        if (trial == null) {
            return today;
        }
        Map<MethodKey, JudgedTest> replaced = new HashMap<>(trial.replaced());
        today.suspects().forEach(row -> replaced.remove(row.method()));
        return new SameTestVerdict(trial.question().verdict(), replaced).applyTo(today);
    }

    /** A module's base, as if it had had these tests. */
    ModuleBase addTo(ModuleBase base, ModuleVerdict module) {
        Map<String, String> all = new HashMap<>(base.methodCosts());
        all.putAll(rowsOf(module.module()));
        return new ModuleBase(base.module(), base.baseline(), base.newName(), all);
    }

    /** The costs of the methods at the base, as if it had had these tests. */
    SavedMethodCosts addTo(SavedMethodCosts saved) {
        Map<String, Map<String, String>> rows = new HashMap<>(saved.rows());
        for (String module : trials.keySet()) {
            rows.put(module, new HashMap<>(rows.getOrDefault(module, Map.of())));
            rows.get(module).putAll(rowsOf(module));
        }
        return new SavedMethodCosts(costs.orElse(saved).methods(), rows, saved.background());
    }

    private Map<String, String> rowsOf(String module) {
        Map<String, String> rows = new HashMap<>();
        for (JudgedTest row :
                trials.containsKey(module) ? trials.get(module).replaced().values() : List.<JudgedTest>of()) {
            String name = BaseCommit.nameOf(row.cost());
            rows.put(name, costs.orElseThrow().rows().get(module).get(name));
        }
        return rows;
    }
}
