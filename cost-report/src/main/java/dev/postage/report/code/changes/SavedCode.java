package dev.postage.report.code.changes;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.Digest;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The digests in a baseline. A top-level class is there with all its nested classes, or not at all.
 *
 * @param classes the methods by the stable name of their class
 * @param inventory the rest of the main code
 */
public record SavedCode(SortedMap<String, List<SavedMethod>> classes, Inventory inventory) {
    /** The code of a baseline that has not recorded any. */
    public static final SavedCode NONE = new SavedCode(Collections.emptySortedMap(), Inventory.NONE);

    /** The digests of a whole suite, with what each method cost in its tests. */
    public static SavedCode of(ProjectCode code, Map<MethodKey, Counts> costs) {
        return of(code, Optional.of(costs));
    }

    private static SavedCode of(ProjectCode code, Optional<Map<MethodKey, Counts>> costs) {
        SortedMap<String, List<SavedMethod>> classes = new TreeMap<>();
        code.byClass().forEach((name, methods) -> {
            List<SavedMethod> saved = new ArrayList<>();
            for (MethodCode method : methods) {
                Optional<Counts> cost = costs.map(all -> all.getOrDefault(method.key(), Counts.ZERO));
                saved.add(SavedMethod.of(method, overload(method.key(), methods), cost));
            }
            classes.put(
                    name, saved.stream().sorted(SavedMethod.ORDER).distinct().toList());
        });
        return new SavedCode(classes, Inventory.NONE);
    }

    /**
     * A suffix such as {@code /3fa2} that distinguishes a method from its overloads among these methods; empty if it
     * has none.
     */
    public static String overload(MethodKey method, List<MethodCode> methods) {
        boolean overloaded = methods.stream()
                .map(MethodCode::key)
                .anyMatch(other -> other.name().equals(method.name())
                        && other.className().equals(method.className())
                        && !other.equals(method));
        return overloaded ? "/" + new Digest().name(method.descriptor()).shortHex() : "";
    }

    /**
     * These digests, updated by another run. Classes that it did not load stay as they are, and so do unchanged methods.
     *
     * @param costs what each method cost in the tests; empty if only some of them ran
     */
    public SavedCode updatedBy(ProjectCode run, Optional<Map<MethodKey, Counts>> costs) {
        SavedCode loaded = of(run, costs);
        Set<String> replaced = loaded.topLevelClasses();
        SortedMap<String, List<SavedMethod>> all = new TreeMap<>(retaining(name -> !replaced.contains(name)).classes);
        loaded.classes.forEach((name, methods) ->
                all.put(name, updated(classes.getOrDefault(name, List.of()), methods)));
        return new SavedCode(all, inventory);
    }

    private static List<SavedMethod> updated(List<SavedMethod> before, List<SavedMethod> now) {
        Map<SavedMethod, SavedMethod> known = new TreeMap<>(SavedMethod.ORDER);
        before.stream().filter(method -> !method.isProvisional()).forEach(method -> known.putIfAbsent(method, method));
        return now.stream().map(method -> known.getOrDefault(method, method)).toList();
    }

    /**
     * These digests with an inventory of the rest of a build.
     *
     * @param earlier supplies what this run cannot know
     * @param allRan whether the run had all tests of the baseline
     */
    public SavedCode completedBy(ProjectCode run, SavedCode earlier, boolean allRan) {
        return new SavedCode(classes, earlier.inventory.updatedBy(run.files(), classes, allRan));
    }

    /** These digests with other resources. */
    public SavedCode with(MainResources resources) {
        return new SavedCode(classes, new Inventory(inventory.unloaded(), inventory.complete(), resources));
    }

    /** The methods of all classes, whether or not they were loaded. */
    SortedMap<String, List<SavedMethod>> allClasses() {
        SortedMap<String, List<SavedMethod>> all = new TreeMap<>(classes);
        BinaryOperator<List<SavedMethod>> both =
                (some, others) -> Stream.concat(some.stream(), others.stream()).toList();
        inventory.unloaded().forEach((name, methods) -> all.merge(name, methods, both));
        return all;
    }

    /** Only the top-level classes and libraries whose names pass a test, with their nested classes. */
    public SavedCode retaining(Predicate<String> topLevel) {
        SortedMap<String, List<SavedMethod>> kept = new TreeMap<>(classes);
        kept.keySet().removeIf(name -> !topLevel.test(CompiledClass.topLevel(name)));
        return new SavedCode(kept, inventory);
    }

    /** Without the methods that a run of only some tests has saved, so that a comparison finds them changed. */
    public SavedCode withoutProvisional() {
        SortedMap<String, List<SavedMethod>> settled = new TreeMap<>(classes);
        settled.replaceAll((_, methods) ->
                methods.stream().filter(method -> !method.isProvisional()).toList());
        return new SavedCode(settled, inventory);
    }

    /** The names of all methods, as {@code package.Class.method}. */
    public Set<String> methodNames() {
        return classes.entrySet().stream()
                .flatMap(type -> type.getValue().stream().map(method -> type.getKey() + "." + method.name()))
                .collect(Collectors.toSet());
    }

    /** Whether the baseline's run loaded this class or ran this library. */
    public boolean knows(String className) {
        return classes.containsKey(CompiledClass.topLevel(className));
    }

    boolean hasOtherVersionOf(MethodCode method) {
        List<SavedMethod> saved =
                classes.getOrDefault(SourceNames.stable(method.key().className()), List.of());
        return !saved.isEmpty() && saved.stream().map(CodeDiff::identity).noneMatch(CodeDiff.identity(method)::equals);
    }

    /**
     * The sum of the {@linkplain SavedMethod#cost costs} of a library, or of a method and its overloads; zero if the
     * baseline does not say.
     */
    public Counts costOf(MethodKey method) {
        String name = SourceNames.stable(method.name());
        return classes.getOrDefault(SourceNames.stable(method.className()), List.of()).stream()
                .filter(saved -> saved.name().equals(name))
                .flatMap(saved -> saved.cost().stream())
                .reduce(Counts.ZERO, Counts::plus);
    }

    /**
     * What a method cost in all tests, with its callees and the number of its calls; empty if the baseline does not
     * say.
     */
    public Optional<Counts> totalOf(MethodKey stable) {
        String overload = "/" + new Digest().name(stable.descriptor()).shortHex();
        return classes.getOrDefault(stable.className(), List.of()).stream()
                .filter(saved -> saved.name().equals(stable.name()))
                .filter(saved -> saved.overload().isEmpty() || saved.overload().equals(overload))
                .flatMap(saved -> saved.cost().stream())
                .filter(cost -> cost.extra(InclusiveCost.ENTRIES) > 0)
                .findFirst();
    }

    /** Whether it knows what any method cost with its callees. */
    public boolean hasTotals() {
        return classes.values().stream()
                .flatMap(List::stream)
                .flatMap(saved -> saved.cost().stream())
                .anyMatch(cost -> cost.extra(InclusiveCost.ENTRIES) > 0);
    }

    /** The names of the top-level classes and libraries. */
    public Set<String> topLevelClasses() {
        return classes.keySet().stream().map(CompiledClass::topLevel).collect(Collectors.toSet());
    }
}
