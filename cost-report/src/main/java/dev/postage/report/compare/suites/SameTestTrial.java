package dev.postage.report.compare.suites;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.agent.counts.MethodName;
import dev.postage.report.compare.builds.Builds;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.JudgedTest;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.cause.BaseCommit;
import dev.postage.report.verdict.cause.Rerun;
import dev.postage.report.verdict.suite.SameTestVerdict;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Runs the base's tests on today's main code, if an edited test has grown. Their whole module runs, so that each test
 * finds the same caches filled as at the base.
 *
 * @param background receives what the trial could not do
 */
record SameTestTrial(SuiteComparison comparison, Recount recount, List<String> background) {
    /**
     * A run of the base's tests on today's code.
     *
     * @param ported the test classes that were linked to renamed methods, and are otherwise unedited
     */
    record Counted(SuiteCounter mixed, Map<String, SuiteCost> suites, Set<String> ported) {}

    /** The verdicts of the old tests, for each module in which they could run. */
    Map<String, SameTestVerdict> run(List<Recount.Case> today)
            throws IOException, LimitException, InterruptedException {
        List<Recount.Case> grown =
                today.stream().filter(each -> !grown(each.verdict()).isEmpty()).toList();
        try {
            Optional<Counted> old = count(grown);
            return old.isEmpty() ? Map.of() : judge(grown, old.get());
        } catch (LaunchException e) {
            background.add("The tests of " + comparison.base() + " could not run on the new code: "
                    + e.getMessage().replace('\n', ' '));
            return Map.of();
        }
    }

    private static Map<String, JudgedTest> grown(JudgedSuite verdict) {
        return verdict.tests().stream()
                .filter(row -> row.editedGrowth().isPresent())
                .collect(Collectors.toMap(row -> BaseCommit.nameOf(row.cost()), row -> row));
    }

    /** Runs the old tests of these modules; empty if none of them has any that may run. */
    Optional<Counted> count(List<Recount.Case> modules) throws LaunchException, IOException, InterruptedException {
        Map<String, OldTests> tests = new HashMap<>();
        for (Recount.Case each : modules) {
            if (each.module().equals(each.judge().base().module())) {
                OldTests.of(each.module(), each.judge().base(), comparison.before(), comparison.now())
                        .ifPresent(old -> tests.put(each.module(), old));
            }
        }
        if (tests.isEmpty()) {
            return Optional.empty();
        }
        Builds builds = recount.now().builds();
        SuiteCounter mixed = new SuiteCounter(
                builds,
                builds.withTestsOf(recount.base().commit(), recount.now().commit()),
                recount.now().agent());
        OldTests all = OldTests.all(tests.values());
Set<String> ported = new HashSet<>();
        for (BuiltModule module : builds.build(mixed.commit())) {
            ported.addAll(tests.getOrDefault(module.name(), all)
                    .port(module, tests.containsKey(module.name()), comparison.before(), comparison.edits(), comparison.now()));
        }
        Map<String, SuiteCost> suites = mixed.recount(
                tests.keySet(),
                Set.of(),
                List.of(),
                !comparison.now().recounted().isEmpty());
        suites.values().removeIf(suite -> !suite.isComplete() || suite.tests().isEmpty());
        return Optional.of(new Counted(mixed, suites, ported));
    }

    private Map<String, SameTestVerdict> judge(List<Recount.Case> today, Counted old)
            throws IOException, LimitException, InterruptedException {
        Map<String, Map<MethodKey, JudgedTest>> replaced = new HashMap<>();
        List<Recount.Case> cases = new ArrayList<>();
        for (Recount.Case each : today) {
            if (!old.suites().containsKey(each.module())) {
                continue;
            }
            ModuleJudge judge = comparison.judgeOf(each.module(), old.suites().get(each.module()), old.ported());
            JudgedSuite trial = judge.judge(new Rerun.NotTried());
            replaced.put(each.module(), replacedBy(trial, each));
            cases.add(new Recount.Case(each.module(), judge, trial, replaced.get(each.module())::containsKey));
        }
        Map<String, SameTestVerdict> verdicts = new HashMap<>();
        new Recount(recount.base(), old.mixed(), recount.before(), recount.first(), recount.edits(), recount.notes())
                .settle(cases)
                .forEach((module, trial) -> verdicts.put(module, new SameTestVerdict(trial, replaced.get(module))));
        return verdicts;
    }

    /** An old test decides only if it did all the work that it did at the base. */
    private Map<MethodKey, JudgedTest> replacedBy(JudgedSuite trial, Recount.Case today) {
        Map<String, JudgedTest> grown = grown(today.verdict());
        Map<MethodKey, JudgedTest> replaced = new HashMap<>();
        for (JudgedTest old : trial.tests()) {
            String name = today.judge().base().newName().apply(BaseCommit.nameOf(old.cost()));
            if (grown.containsKey(name)
                    && trial.account().doesSameWork(old)
                    && !old.cost().isFailing()
                    && old.runsBefore() == old.cost().allRuns().runs()
                    && (!old.grown().isEmpty() || !missesNewPath(old, grown.get(name)))) {
                replaced.put(old.cost().method(), grown.get(name));
            }
        }
        return replaced;
    }

    /**
     * Whether today's test does most of its work in a part of the changed code that the old one never reached, as after
     * a new option, or a new value of an inlined constant. The old one then cannot clear it.
     */
    private boolean missesNewPath(JudgedTest old, JudgedTest today) {
        Set<MethodName> reached =
                old.cost().inclusive().stream().map(InclusiveCost::method).collect(Collectors.toSet());
        CodeChange suspect = today.editedGrowth().orElseThrow().change();
        return today.cost().inclusive().stream()
                .filter(cost -> comparison.edits().methods().containsKey(MethodCost.keyOf(cost))
                        || (suspect.kind() == CodeChange.Kind.DECLARATION
                                && cost.method()
                                        .className()
                                        .equals(suspect.key().className())))
                .anyMatch(cost -> !reached.contains(cost.method())
                        && 2 * cost.instructions() > today.cost().ownInAllRuns().instructions());
    }
}
