package dev.postage.report.compare.suites;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.changes.ProjectCode;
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
import java.util.stream.Stream;

/** Adds up what the changed methods cost on the threads that work for no test or request. */
record BackgroundCosts(Edits edits) {
    /** The modules in which any of these methods ran on a background thread. */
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
        // whether a timer fires at all depends on timing
        before.keySet().retainAll(all.keySet());
        after.keySet().retainAll(before.keySet());
        before.replaceAll((_, cost) -> cost.byTurns(cost));
        return new MethodWorkload(MethodWorkload.BACKGROUND, before, after, all);
    }

    private Map<MethodKey, MethodCost> costsIn(Stream<SuiteCost> suites) {

        List<InclusiveCost> records = suites.flatMap(suite -> suite.beyondRows().background().stream())
                .toList();
        Set<MethodKey> edited = new HashSet<>();
        for (InclusiveCost cost : records) {
            MethodKey key = MethodCost.keyOf(cost);
            if (edits.methods().containsKey(key)
                    && edits.isEditedIn(key, cost.method().className())) {
                edited.add(key);
            }
        }
        return MethodCost.byMethod(records.stream(), edited::contains);
    }

    /** The changes that are compared on other threads, by themselves or as part of another method. */
    Set<MethodKey> compared(ProjectCode code, MethodWorkload work) {
        List<CodeChange> ran = edits.changes().stream()
                .filter(change -> code.otherThreads().containsKey(change.key()))
                .toList();
        Map<MethodKey, MethodKey> owners =
                code.files().owners(ran.stream().map(CodeChange::key).toList());
        Set<MethodKey> compared = new HashSet<>();
        for (CodeChange change : ran) {
            boolean inComparedMethod = change.kind() == CodeChange.Kind.ADDED
                    && !work.comparedAfter().isEmpty();
            Map<MethodKey, MethodCost> costs = inComparedMethod ? work.totalAfter() : work.comparedAfter();
            if (costs.containsKey(owners.getOrDefault(change.key(), change.key()))) {
                compared.add(change.key());
            }
        }
        return compared;
    }
}
