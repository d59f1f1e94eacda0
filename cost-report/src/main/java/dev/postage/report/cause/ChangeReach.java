package dev.postage.report.cause;

import dev.postage.report.code.CodeChange;
import dev.postage.report.code.MethodCode;
import dev.postage.report.code.ProjectCode;
import dev.postage.report.cost.TestCost;
import dev.postage.report.cost.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Works out which changes can affect a test: those that it ran, and those that prepare a class that it uses. Constructors,
 * static initialisers and set-up methods often run before a test begins, and declarations and removed methods never run.
 */
final class ChangeReach {
    private final Map<MethodKey, List<CodeChange>> byMethod = new HashMap<>();

    /** The changes that affect a method without being its own. */
    private final Map<MethodKey, List<CodeChange>> aroundMethod = new HashMap<>();

    /** @param inTests the methods that any test ran */
    ChangeReach(List<CodeChange> changes, ProjectCode code, Set<MethodKey> inTests) {
        Map<String, List<CodeChange>> byClass = new HashMap<>();
        for (CodeChange change : changes) {
            byMethod.computeIfAbsent(change.key(), key -> new ArrayList<>()).add(change);
            boolean setsUp = code.executed().contains(change.key()) && !inTests.contains(change.key());
            if (affectsClass(change, setsUp)) {
                byClass.computeIfAbsent(change.key().className(), name -> new ArrayList<>())
                        .add(change);
            }
        }
        code.methods().forEach(method -> addAround(method, byClass));
    }

    private static boolean affectsClass(CodeChange change, boolean setsUp) {
        return switch (change.kind()) {
            case CHANGED -> setsUp || change.key().name().startsWith("<");
            // adding or deleting one test says nothing about the others
            case REMOVED, DECLARATION -> !change.ofTests();
            case ADDED, LIBRARY -> false;
        };
    }

    private void addAround(MethodCode method, Map<String, List<CodeChange>> byClass) {
        List<CodeChange> around =
                new ArrayList<>(byClass.getOrDefault(method.key().className(), List.of()));
        method.staticsRead().forEach(owner -> around.addAll(byClass.getOrDefault(owner, List.of())));
        if (!around.isEmpty()) {
            aroundMethod.put(method.key(), around);
        }
    }

    /** The changes that can affect a test, each with what it cost there without its callees; zero if it did not run. */
    Map<CodeChange, Counts> of(TestCost test) {
        Map<CodeChange, Counts> reached = new LinkedHashMap<>();
        for (TestDetails.Use use : test.details().orElseThrow().uses()) {
            byMethod.getOrDefault(use.code(), List.of())
                    .forEach(change -> reached.merge(change, use.cost(), Counts::plus));
            aroundMethod
                    .getOrDefault(use.code(), List.of())
                    .forEach(change -> reached.putIfAbsent(change, Counts.ZERO));
        }
        return reached;
    }
}
