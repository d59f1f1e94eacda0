package dev.postage.report.cost.code;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The digests in a baseline. A top-level class is there with all its nested classes, or not at all.
 *
 * @param classes the methods by the stable name of their class
 */
public record SavedCode(SortedMap<String, List<SavedMethod>> classes) {
    /** What a baseline of an earlier release has. */
    public static final SavedCode NONE = new SavedCode(Collections.emptySortedMap());

    /** The digests of a whole suite, with what each method cost in its tests. */
    public static SavedCode of(ProjectCode code, Map<MethodKey, Counts> costs) {
        return of(code, Optional.of(costs));
    }

    private static SavedCode of(ProjectCode code, Optional<Map<MethodKey, Counts>> costs) {
        SortedMap<String, List<SavedMethod>> classes = new TreeMap<>();
        code.byClass()
                .forEach((name, methods) -> classes.put(
                        name,
                        methods.stream()
                                .map(method -> SavedMethod.of(
                                        method, costs.map(all -> all.getOrDefault(method.key(), Counts.ZERO))))
                                .sorted(SavedMethod.ORDER)
                                .toList()));
        return new SavedCode(classes);
    }

    /** These digests, updated by a part of the suite. Classes that it did not load, or that are unchanged, stay as they are. */
    public SavedCode updatedBy(ProjectCode part) {
        SavedCode loaded = of(part, Optional.empty());
        Set<String> replaced = loaded.topLevelClasses();
        SortedMap<String, List<SavedMethod>> all = new TreeMap<>(classes);
        all.keySet().removeIf(name -> replaced.contains(topLevel(name)));
        loaded.classes.forEach((name, methods) -> {
            List<SavedMethod> before = classes.getOrDefault(name, List.of());
            all.put(name, digests(before).equals(digests(methods)) ? before : methods);
        });
        return new SavedCode(all);
    }

    private static List<String> digests(List<SavedMethod> methods) {
        return methods.stream().map(method -> method.name() + method.digest()).toList();
    }

    /** Whether the baseline's run loaded this class or ran this library. */
    public boolean knows(String className) {
        return classes.containsKey(topLevel(className));
    }

    /** What a method and its overloads cost in all tests, without their callees; zero if the baseline does not say. */
    public Counts costOf(MethodKey method) {
        String name = SourceNames.stable(method.name());
        return classes.getOrDefault(SourceNames.stable(method.className()), List.of()).stream()
                .filter(saved -> saved.name().equals(name))
                .flatMap(saved -> saved.cost().stream())
                .reduce(Counts.ZERO, Counts::plus);
    }

    Set<String> topLevelClasses() {
        return classes.keySet().stream().map(SavedCode::topLevel).collect(Collectors.toSet());
    }

    static String topLevel(String className) {
        int nested = className.indexOf('$', className.lastIndexOf('.') + 2);
        return nested < 0 ? className : className.substring(0, nested);
    }
}
