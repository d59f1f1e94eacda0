package dev.postage.report.compare.selection;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.runs.SourceNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The changes between two commits that can only act by running.
 *
 * @param methods the {@linkplain TestReach#nameOf names} of main methods; a test that ran none of them is not affected
 * @param testClasses the top-level classes of the tests that are new, edited or gone
 */
record ClassChanges(Set<String> methods, Set<String> testClasses) {
    /** The methods of {@code Object}, and those that libraries and the JDK find by their names. */
    private static final Pattern DISCOVERED = Pattern.compile(
            "((get|is|set|read|write|from)[A-Z]\\w*|equals|hashCode|toString|clone|finalize|valueOf|of)\\(.*");

    /** Empty if any change can act without running in a test, or can hide among work that belongs to no test. */
    static Optional<ClassChanges> between(TestReach base, List<CompiledClass> built) {
        Map<String, ClassOutline> now = ClassOutline.of(built);
        Set<String> tested =
                base.classes().stream().map(TestReach.TestClass::name).collect(Collectors.toSet());
        Set<String> methods = new TreeSet<>();
        Set<String> testClasses = new TreeSet<>();
        for (String name : ClassOutline.union(base.code().keySet(), now.keySet())) {
            ClassOutline before = base.code().getOrDefault(name, ClassOutline.ABSENT);
            ClassOutline after = now.getOrDefault(name, ClassOutline.ABSENT);
            String topLevel = CompiledClass.topLevel(name);
            if (before.equals(after)) {
                continue;
            }
            if (before.ofTests() || after.ofTests()) {
                // any test may use a helper through data that it has prepared
                if (base.code().containsKey(topLevel) && !tested.contains(topLevel)) {
                    return Optional.empty();
                }
                testClasses.add(topLevel);
            } else if (actsWithoutRunning(before, after)) {
                return Optional.empty();
            } else {
                methods.addAll(changedMethods(name, before, after));
                if (base.code().containsKey(name)) {
                    methods.addAll(namesakes(before, after, base));
                }
                if (base.code().containsKey(name) && changesDispatch(name, before, after, built)) {
                    // an interface has no constructor that could name the tests with its instances
                    List<String> constructors = before.methods().keySet().stream()
                            .filter(method -> method.startsWith("<init>"))
                            .toList();
                    if (constructors.isEmpty()) {
                        return Optional.empty();
                    }
                    constructors.forEach(constructor -> methods.add(name + "#" + constructor));
                }
            }
        }
        return Collections.disjoint(methods, base.outside())
                ? Optional.of(new ClassChanges(methods, testClasses))
                : Optional.empty();
    }

    private static boolean actsWithoutRunning(ClassOutline before, ClassOutline after) {
        if (before.equals(ClassOutline.ABSENT) || after.equals(ClassOutline.ABSENT)) {
            return before.annotated() || after.annotated();
        }
        return !before.declarations().equals(after.declarations())
                || !Objects.equals(
                        before.methods().get("<clinit>()V"), after.methods().get("<clinit>()V"));
    }

    private static List<String> changedMethods(String className, ClassOutline before, ClassOutline after) {
        return ClassOutline.union(before.methods().keySet(), after.methods().keySet()).stream()
                .filter(name -> !Objects.equals(
                        before.methods().get(name), after.methods().get(name)))
                .map(name -> className + "#" + name)
                .toList();
    }

    /** Whether a method was added or removed that may take the place of one from a library or the JDK. */
    private static boolean changesDispatch(
            String className, ClassOutline before, ClassOutline after, List<CompiledClass> built) {
        Set<String> names = addedOrRemoved(before, after);
        if (names.isEmpty()) {
            return false;
        }
        boolean inherits = built.stream()
                .filter(type -> SourceNames.stable(type.name()).equals(className))
                .flatMap(CompiledClass::parents)
                .anyMatch(parent -> !parent.equals("java.lang.Object"));
        boolean extended = built.stream().flatMap(CompiledClass::parents).anyMatch(className::equals);
        return inherits || extended || names.stream().anyMatch(DISCOVERED.asMatchPredicate());
    }

    private static Set<String> addedOrRemoved(ClassOutline before, ClassOutline after) {
        return ClassOutline.union(before.visible(), after.visible()).stream()
                .filter(method ->
                        before.visible().contains(method) != after.visible().contains(method))
                .collect(Collectors.toSet());
    }

    /** The methods that the added ones may hide. */
    private static List<String> namesakes(ClassOutline before, ClassOutline after, TestReach base) {
        Set<String> names = addedOrRemoved(before, after);
        return Stream.concat(base.methods().stream(), base.outside().stream())
                .filter(method -> names.contains(method.substring(method.indexOf('#') + 1)))
                .toList();
    }
}
