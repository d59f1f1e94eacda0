package dev.postage.report.verdict.cause;

import dev.postage.report.cost.SystemWork;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.MethodCode;
import dev.postage.report.cost.code.ProjectCode;
import dev.postage.report.cost.code.SavedCode;
import dev.postage.report.cost.suite.TestCost;
import dev.postage.report.cost.suite.TestDetails;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Works out which changes can affect a test: those that it ran, and those that prepare a class that it uses. Constructors,
 * static initialisers and set-up methods often run before a test begins, and declarations and removed methods never run.
 */
final class ChangeReach {
    private static final Set<String> SLEEPING =
            Set.of("java.lang.Thread", "java.util.concurrent.TimeUnit", "java.util.concurrent.locks.LockSupport");

    private final Map<MethodKey, List<CodeChange>> byMethod = new HashMap<>();

    /** The changes that affect a method without being its own. */
    private final Map<MethodKey, List<CodeChange>> aroundMethod = new HashMap<>();

    private final Map<MethodKey, MethodCode> methods = new HashMap<>();
    private final Map<MethodKey, Map<CodeChange, Counts>> byTest = new HashMap<>();

    /** The changes outside the test code that can act on a test that never runs them. */
    private final List<CodeChange> indirect = new ArrayList<>();

    private final List<CodeChange> changes;

    /** By class, the positions in {@link #changes} of the indirect changes that have no code to run. */
    private final Map<String, List<Integer>> declarations = new HashMap<>();

    /** The same for the changed methods that ran anywhere, and so may have set the static fields of their class. */
    private final Map<String, List<Integer>> executed = new HashMap<>();

    /** @param inTests what each method cost in all tests */
    ChangeReach(List<CodeChange> changes, ProjectCode code, Map<MethodKey, Counts> inTests) {
        code.methods().forEach(method -> methods.put(method.key(), method));
        Map<String, List<CodeChange>> byClass = new HashMap<>();
        this.changes = changes;
        for (int position = 0; position < changes.size(); position++) {
            CodeChange change = changes.get(position);
            String owner = change.key().className();
            byMethod.computeIfAbsent(change.key(), key -> new ArrayList<>()).add(change);
            boolean ranOutside = code.executed().getOrDefault(change.key(), 0L)
                    > inTests.getOrDefault(change.key(), Counts.ZERO).instructions();
            if (!change.ofTests() && (ranOutside || isDeclarative(change))) {
                indirect.add(change);
            }
            if (!change.ofTests() && isDeclarative(change)) {
                declarations.computeIfAbsent(owner, name -> new ArrayList<>()).add(position);
            }
            if (ranOutside || inTests.containsKey(change.key())) {
                executed.computeIfAbsent(owner, name -> new ArrayList<>()).add(position);
            }
            if (affectsClass(change, ranOutside && !inTests.containsKey(change.key()))) {
                byClass.computeIfAbsent(owner, name -> new ArrayList<>()).add(change);
            }
        }
        code.methods().forEach(method -> addAround(method, byClass));
    }

    /** Whether it has no code that a test could be seen to run, like an annotation on an interface's method. */
    private boolean isDeclarative(CodeChange change) {
        return switch (change.kind()) {
            case DECLARATION, REMOVED -> true;
            case CHANGED -> methods.get(change.key()).lines().isEmpty();
            case ADDED, LIBRARY, RESOURCE -> false;
        };
    }

    private static boolean affectsClass(CodeChange change, boolean setsUp) {
        return switch (change.kind()) {
            case CHANGED -> setsUp || change.key().name().startsWith("<");
            // adding or deleting one test says nothing about the others
            case REMOVED -> !change.ofTests();
            // the coarser digests also change with each new method, which is too weak a lead for all users of a class
            case DECLARATION -> !change.ofTests() && change.key().name().equals(MethodCode.DECLARATION);
            case ADDED, LIBRARY, RESOURCE -> false;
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
        return byTest.computeIfAbsent(test.method(), key -> reachedBy(test));
    }

    private Map<CodeChange, Counts> reachedBy(TestCost test) {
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

    /** Whether it is an edited method without any call or allocation, which can affect other code only through values. */
    boolean callsNothing(CodeChange change) {
        return change.kind() == CodeChange.Kind.CHANGED
                && !isDeclarative(change)
                && methods.get(change.key()).lines().stream()
                        .allMatch(line -> line.calls().isEmpty());
    }

    /** Whether the test ran a method of the changed class, or a direct callee of the change, that uses one of the JDK's ways to sleep. */
    boolean maySleep(CodeChange change, OwnGrowth test) {
        return test.code()
                .filter(method -> methods.containsKey(method)
                        && !Collections.disjoint(SLEEPING, methods.get(method).classesUsed()))
                .anyMatch(method -> method.className().equals(change.key().className()) || calls(change, method));
    }

    /** Whether any of the project's methods that the test ran asks for {@link SystemWork}. */
    boolean callsSystem(OwnGrowth test) {
        return test.code()
                .filter(methods::containsKey)
                .map(methods::get)
                .anyMatch(method -> method.classesUsed().stream().anyMatch(SystemWork::isDoneBy)
                        || SystemWork.ENTRY_METHODS.stream()
                                .anyMatch(entry ->
                                        method.classesUsed().contains(entry.className()) && method.calls(entry)));
    }

    /** The {@linkplain CodeChange#token tokens} of the methods that it calls. */
    List<String> callsOf(CodeChange caller) {
        return methods.containsKey(caller.key()) ? methods.get(caller.key()).calls() : List.of();
    }

    private boolean calls(CodeChange caller, MethodKey callee) {
        return methods.containsKey(caller.key()) && methods.get(caller.key()).calls(callee);
    }

    /** The changes that can affect any test, through reflection or through state that was set up outside the tests. */
    List<CodeChange> indirect() {
        return indirect;
    }

    /** The changed declarations of the classes that a test ran, or that its methods name. */
    List<CodeChange> declarationsUsedBy(OwnGrowth test) {
        Set<String> classes = new HashSet<>();
        test.code().filter(methods::containsKey).forEach(method -> {
            classes.add(method.className());
            classes.addAll(methods.get(method).classesUsed());
        });
        return inClasses(declarations, classes);
    }

    /** The changes through which an earlier test may have left other values in the static fields that this one reads. */
    List<CodeChange> stateReadBy(OwnGrowth test) {
        Set<String> owners = new HashSet<>();
        test.code()
                .filter(methods::containsKey)
                .forEach(method -> owners.addAll(methods.get(method).staticsRead()));
        return inClasses(executed, owners);
    }

    private List<CodeChange> inClasses(Map<String, List<Integer>> positions, Set<String> classes) {
        return classes.stream()
                .flatMap(name -> positions.getOrDefault(name, List.of()).stream())
                .sorted()
                .map(changes::get)
                .toList();
    }

    /** Whether a test ran a class file or library that cannot be compared, because the baseline lacks it. */
    boolean ranUnknownCode(OwnGrowth test, SavedCode baseline) {
        return test.code().anyMatch(method -> methods.containsKey(method) && !baseline.knows(method.className()));
    }
}
