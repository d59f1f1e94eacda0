package dev.postage.report.verdict.change;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.code.changes.SavedCode;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.cost.SystemWork;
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
import java.util.stream.Stream;

/**
 * Works out which changes can affect a test: those that it ran, and those that prepare a class that it uses. Constructors,
 * static initialisers and set-up methods often run before a test begins, and declarations and removed methods never run.
 */
public final class ChangeReach {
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

    /** By class, the positions of the changed methods that ran anywhere, and so may have set its static fields. */
    private final Map<String, List<Integer>> executed = new HashMap<>();

    /**
     * Relates the changes to the code of a suite.
     *
     * @param inTests what each method cost in all tests
     * @param anySetUp whether a method that ran outside the tests prepares its class even if some test ran it too
     */
    public ChangeReach(List<CodeChange> changes, ProjectCode code, Map<MethodKey, Counts> inTests, boolean anySetUp) {
        code.methods().forEach(method -> methods.put(method.key(), method));
        Map<String, List<CodeChange>> byClass = new HashMap<>();
        this.changes = changes;
        for (int position = 0; position < changes.size(); position++) {
            CodeChange change = changes.get(position);
            String owner = change.key().className();
            byMethod.computeIfAbsent(change.key(), _ -> new ArrayList<>()).add(change);
            boolean ranOutside = code.executed().getOrDefault(change.key(), 0L)
                    > inTests.getOrDefault(change.key(), Counts.ZERO).instructions();
            if (!change.ofTests() && (ranOutside || isDeclarative(change))) {
                indirect.add(change);
            }
            if (!change.ofTests() && isDeclarative(change)) {
                declarations.computeIfAbsent(owner, _ -> new ArrayList<>()).add(position);
            }
            if (ranOutside || inTests.containsKey(change.key())) {
                executed.computeIfAbsent(owner, _ -> new ArrayList<>()).add(position);
            }
            if (affectsClass(change, ranOutside && (anySetUp || !inTests.containsKey(change.key())))) {
                byClass.computeIfAbsent(owner, _ -> new ArrayList<>()).add(change);
            }
        }
        code.methods().forEach(method -> addAround(method, byClass));
    }

    /** Whether a change has no code that a test could be seen to run, like an annotation on an interface's method. */
    public boolean isDeclarative(CodeChange change) {
        return switch (change.kind()) {
            case DECLARATION, REMOVED -> true;
            // the class of an inline function need not be loaded
            case CHANGED ->
                methods.containsKey(change.key())
                        && methods.get(change.key()).lines().isEmpty();
            case ADDED, LIBRARY, RESOURCE -> false;
        };
    }

    private static boolean affectsClass(CodeChange change, boolean setsUp) {
        return switch (change.kind()) {
            case CHANGED -> setsUp || change.key().name().startsWith("<");
            // adding or deleting one test says nothing about the others
            case REMOVED -> !change.ofTests();
            // a change of the whole class may be only a new method, which is too weak a lead for all users of a class
            case DECLARATION -> !change.ofTests() && change.key().name().equals(MethodCode.DECLARATION);
            case ADDED, LIBRARY, RESOURCE -> false;
        };
    }

    private void addAround(MethodCode method, Map<String, List<CodeChange>> byClass) {
        List<CodeChange> around =
                new ArrayList<>(byClass.getOrDefault(method.key().className(), List.of()));
        method.traits().staticsRead().forEach(owner -> around.addAll(byClass.getOrDefault(owner, List.of())));
        if (!around.isEmpty()) {
            aroundMethod.put(method.key(), around);
        }
    }

    /** The changes that can affect a test, each with what it cost there without its callees; zero if it did not run. */
    public Map<CodeChange, Counts> of(TestCost test) {
        return byTest.computeIfAbsent(test.method(), _ -> reachedBy(test));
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

    /** Whether the test ran a method of the changed class, or a direct callee of the change, that uses one of the JDK's ways to sleep. */
    public boolean maySleep(CodeChange change, OwnGrowth test) {
        return methodsOf(test)
                .filter(method ->
                        !Collections.disjoint(SLEEPING, method.traits().classesUsed()))
                .map(MethodCode::key)
                .anyMatch(method -> method.className().equals(change.key().className()) || calls(change, method));
    }

    /** Whether any of the project's methods that the test ran asks for {@link SystemWork}. */
    public boolean callsSystem(OwnGrowth test) {
        return methodsOf(test)
                .anyMatch(method -> method.traits().classesUsed().stream().anyMatch(SystemWork::isDoneBy)
                        || SystemWork.ENTRY_METHODS.stream()
                                .anyMatch(entry -> method.traits().classesUsed().contains(entry.className())
                                        && method.calls(entry)));
    }

    /** Whether a method belongs to a test class. */
    public boolean isTestCode(MethodKey method) {
        return methods.containsKey(method) && methods.get(method).ofTests();
    }

    /** The project's methods that a test ran. */
    private Stream<MethodCode> methodsOf(OwnGrowth test) {
        return test.code().filter(methods::containsKey).map(methods::get);
    }

    private boolean calls(CodeChange caller, MethodKey callee) {
        return methods.containsKey(caller.key()) && methods.get(caller.key()).calls(callee);
    }

    /** The changes that can affect any test, through reflection or through state that was set up outside the tests. */
    public List<CodeChange> indirect() {
        return indirect;
    }

    /** The changed declarations of the classes that a test ran, or that its methods name. */
    public List<CodeChange> declarationsUsedBy(OwnGrowth test) {
        Set<String> classes = new HashSet<>();
        methodsOf(test).forEach(method -> {
            classes.add(method.key().className());
            classes.addAll(method.traits().classesUsed());
        });
        return inClasses(declarations, classes);
    }

    /** The changes through which an earlier test may have left other values in the static fields that this one reads. */
    public List<CodeChange> stateReadBy(OwnGrowth test) {
        Set<String> owners = new HashSet<>();
        methodsOf(test).forEach(method -> owners.addAll(method.traits().staticsRead()));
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
    public boolean ranUnknownCode(TestCost test, SavedCode baseline) {
        return test.details().orElseThrow().uses().stream()
                .map(TestDetails.Use::code)
                .anyMatch(method -> methods.containsKey(method) && !baseline.knows(method.className()));
    }
}
