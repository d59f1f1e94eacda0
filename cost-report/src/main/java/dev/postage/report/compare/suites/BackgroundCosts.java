package dev.postage.report.compare.suites;

import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.code.changes.Edits;
import dev.postage.report.cost.code.changes.ProjectCode;
import dev.postage.report.cost.methods.MethodCost;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up what the changed methods cost on the threads that work for no test or request. */
record BackgroundCosts(Edits edits) {
    /** Those of the modules in which any of these methods ran there. */
    List<ModuleVerdict> running(Set<MethodKey> methods, List<ModuleVerdict> modules) {
        return modules.stream()
                .filter(each -> !methods.isEmpty()
                        && !Collections.disjoint(
                                methods,
                                costsIn(Stream.of(each.verdict().cost())).keySet()))
                .toList();
    }

    MethodWorkload workload(List<ModuleVerdict> modules, SavedMethodCosts base, Map<String, SuiteCost> now) {
        Map<MethodKey, MethodCost> before = base.inBackground(modules.stream().map(ModuleVerdict::origin), edits);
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

    /** The changes that are compared on other threads, by themselves or as part of another method. */
    Set<MethodKey> compared(ProjectCode code, MethodWorkload work) {
        List<CodeChange> ran = edits.changes().stream()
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
