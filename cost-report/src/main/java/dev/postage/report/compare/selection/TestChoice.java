package dev.postage.report.compare.selection;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.compare.selection.TestReach.TestClass;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;

/**
 * The test classes that a comparison counts. All names of classes are those of top-level ones.
 *
 * @param base what the choice was made from
 * @param edited the classes that are new, edited or gone
 * @param reached those, and all that the change may affect
 */
public record TestChoice(TestReach base, Set<String> edited, Set<String> reached) {
    /**
     * Chooses for a change of source files. Empty if all tests must be counted.
     *
     * @param built all classes of the working tree
     */
    public static Optional<TestChoice> of(TestReach base, List<CompiledClass> built) {
        return ClassChanges.between(base, built)
                .map(changes -> new TestChoice(base, changes.testClasses(), reached(base, changes, built)))
                .filter(choice -> !choice.skipped().isEmpty());
    }

    private static Set<String> reached(TestReach base, ClassChanges changes, List<CompiledClass> built) {
        List<TestClass> direct = base.running(changes.methods()::contains);
        Set<String> sharing = direct.isEmpty()
                ? Set.of()
                : new SharedState(built, ClassOutline.union(base.methodsOf(direct), changes.methods()))
                        .sharingWith(changes.methods());
        List<TestClass> chosen = new ArrayList<>(direct);
        chosen.addAll(base.running(sharing::contains));
        base.classes().stream().filter(type -> !type.complete()).forEach(chosen::add);

        Set<String> names = new TreeSet<>(changes.testClasses());
        chosen.forEach(type -> names.add(type.name()));
        base.running(method -> changes.testClasses().contains(CompiledClass.topLevel(method.split("#", 2)[0])))
                .forEach(type -> names.add(type.name()));
        for (CompiledClass type : built) {
            if (type.ofTests() && !Collections.disjoint(type.file().classesNamed(), changes.testClasses())) {
                names.add(CompiledClass.topLevel(type.name()));
            }
        }
        return names;
    }

    /**
     * The classes to run. Only a run shows whether a module still has the JVM and the libraries that its cached counts
     * are valid for, so one that the change does not reach runs its cheapest class.
     */
    public Set<String> classes() {
        Map<String, TestClass> cheapest = new HashMap<>();
        Set<String> running = new HashSet<>();
        for (TestClass type : base.classes()) {
            if (type.complete()) {
                cheapest.merge(
                        type.module(), type, BinaryOperator.minBy(Comparator.comparingLong(TestClass::instructions)));
            }
            if (type.complete() && reached.contains(type.name()) && !edited.contains(type.name())) {
                running.add(type.module());
            }
        }
        cheapest.keySet().removeAll(running);
        Set<String> classes = new TreeSet<>(reached);
        cheapest.values().forEach(type -> classes.add(type.name()));
        return classes;
    }

    /** The base's test classes that need not run. */
    public List<TestClass> skipped() {
        Set<String> classes = classes();
        return base.classes().stream()
                .filter(type -> !classes.contains(type.name()))
                .toList();
    }
}
