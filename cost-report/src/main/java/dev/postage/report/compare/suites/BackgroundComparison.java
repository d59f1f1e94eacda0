package dev.postage.report.compare.suites;

import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.Edits;
import dev.postage.report.cost.code.ProjectCode;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedSuite;
import dev.postage.report.verdict.account.BackgroundRule;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the changed methods on the threads that work for no test or request. Any test may feed those, so large
 * growth is confirmed by running the same tests of the whole module at both commits.
 */
record BackgroundComparison(SuiteComparison comparison, Recount recount, SameTestTrial trial) {
    /** Returns what the methods cost there, and marks those that were compared in the verdicts. */
    MethodWorkload compare(List<Recount.Case> modules, Map<String, JudgedSuite> verdicts) throws InterruptedException {
        MethodWorkload work = workload(
                modules, comparison.before().methodCosts(), comparison.now().suites());
        Set<MethodKey> suspects = new HashSet<>(BackgroundRule.suspects(work, comparison.strict()));
        verdicts.values()
                .forEach(verdict -> verdict.causes()
                        .forEach(cause -> suspects.remove(cause.change().key())));
        if (!suspects.isEmpty()) {
            confirm(
                    suspects,
                    modules.stream()
                            .filter(each -> !Collections.disjoint(
                                    suspects,
                                    costsIn(Stream.of(each.verdict().cost())).keySet()))
                            .toList(),
                    work);
        }
        verdicts.replaceAll((module, verdict) ->
                verdict.withBackground(compared(verdict.cost().code(), work)));
        return new MethodWorkload(work.name(), work.before(), work.after(), work.all(), Map.of(), suspects);
    }

    private MethodWorkload workload(List<Recount.Case> modules, SavedMethodCosts base, Map<String, SuiteCost> now) {
        Map<MethodKey, MethodCost> before = base.inBackground(
                modules.stream().map(each -> each.judge().base().module()), comparison.edits());
        Map<MethodKey, MethodCost> all = costsIn(now.values().stream());
        all.replaceAll((method, cost) -> cost.byTurns(before.getOrDefault(method, cost)));
        Map<MethodKey, MethodCost> after = new HashMap<>(all);
        // whether a timer fires at all is chance
        before.keySet().retainAll(all.keySet());
        after.keySet().retainAll(before.keySet());
        before.replaceAll((method, cost) -> cost.byTurns(cost));
        return new MethodWorkload(MethodWorkload.BACKGROUND, before, after, all);
    }

    private Map<MethodKey, MethodCost> costsIn(Stream<SuiteCost> suites) {
        Edits edits = comparison.edits();
        Map<MethodKey, MethodCost> costs = new HashMap<>();
        Set<MethodKey> edited = new HashSet<>();
        suites.flatMap(suite -> suite.background().stream()).forEach(cost -> {
            MethodKey key = MethodCost.keyOf(cost);
            costs.merge(key, MethodCost.of(cost), MethodCost::plus);
            if (edits.methods().containsKey(key)
                    && edits.isEditedIn(key, cost.method().className())) {
                edited.add(key);
            }
        });
        costs.keySet().retainAll(edited);

        return costs;
    }

    /** Keeps the suspects whose growth repeats. If only other tests ran one, it is no longer compared. */
    private void confirm(Set<MethodKey> suspects, List<Recount.Case> modules, MethodWorkload first)
            throws InterruptedException {
        boolean sameTests = modules.stream()
                .allMatch(each -> each.verdict().tests().stream()
                        .allMatch(row -> row.cost().row().isRequest()
                                || each.verdict().account().doesSameWork(row)));
        Set<MethodKey> open = new HashSet<>(suspects);
        String reason = "";
        try {
            MethodWorkload again = countAgain(modules, sameTests);
            Set<MethodKey> repeated = BackgroundRule.suspects(again, comparison.strict());
            open.removeIf(again::compares);
            suspects.removeIf(method -> again.compares(method) && !repeated.contains(method));
        } catch (LaunchException | IOException e) {
            reason = " The reason: " + e.getMessage().replace('\n', ' ');
        }
        recount.addNote(open.stream().map(TestCost::nameOf).sorted().toList(), reason);
        if (!sameTests) {
            Stream.of(suspects, first.before().keySet(), first.after().keySet())
                    .forEach(methods -> methods.removeAll(open));
        }
    }

    private MethodWorkload countAgain(List<Recount.Case> modules, boolean sameTests)
            throws LaunchException, IOException, InterruptedException {
        boolean slow = !comparison.now().recounted().isEmpty();
        Map<String, SuiteCost> later = sameTests
                ? recount.now()
                        .recount(modules.stream().map(Recount.Case::module).toList(), Set.of(), List.of(), slow)
                : trial.count(modules).map(SameTestTrial.Counted::suites).orElse(Map.of());
        Map<String, SuiteCost> earlier = recount.base()
                .recount(
                        modules.stream()
                                .map(each -> each.judge().base().module())
                                .toList(),
                        Set.of(),
                        List.of(),
                        slow);
        return workload(modules, SavedMethodCosts.of(earlier), later);
    }

    /** The changes that are compared on other threads, by themselves or as part of another method. */
    private Set<MethodKey> compared(ProjectCode code, MethodWorkload work) {
        List<CodeChange> ran = comparison.edits().changes().stream()
                .filter(change -> code.otherThreads().containsKey(change.key()))
                .toList();
        Map<MethodKey, MethodKey> owners =
                code.files().owners(ran.stream().map(CodeChange::key).toList());
        return ran.stream()
                .filter(change -> (change.kind() == CodeChange.Kind.ADDED
                                        && !work.after().isEmpty()
                                ? work.all()
                                : work.after())
                        .containsKey(owners.getOrDefault(change.key(), change.key())))
                .map(CodeChange::key)
                .collect(Collectors.toSet());
    }
}
