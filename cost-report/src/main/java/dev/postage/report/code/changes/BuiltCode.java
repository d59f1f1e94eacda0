package dev.postage.report.code.changes;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.MethodCode;
import dev.postage.report.code.classes.MethodLengths;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.SourceNames;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The main code of a commit, without its class files.
 *
 * @param modules the methods by module, and by the stable name of their class
 */
public record BuiltCode(Map<String, Map<String, List<Method>>> modules) {
    /**
     * As in {@link SavedMethod}.
     *
     * @param uncompiled whether it is too long for the JIT to compile
     */
    public record Method(String name, String digest, String lines, String calls, boolean uncompiled) {}

    /** Digests the classes of each module. */
    public static BuiltCode of(Map<String, List<CompiledClass>> classes) {
        Map<String, Map<String, List<Method>>> modules = new TreeMap<>();
        classes.forEach((module, ofModule) -> modules.put(module, methods(ofModule)));
        return new BuiltCode(modules);
    }

    private static Map<String, List<Method>> methods(List<CompiledClass> classes) {
        Map<String, List<Method>> all = new TreeMap<>();
        for (CompiledClass type : classes) {
            List<Method> methods = all.computeIfAbsent(SourceNames.stable(type.name()), _ -> new ArrayList<>());
            Set<MethodKey> uncompiled = MethodLengths.above(MethodLengths.LONGEST_COMPILED, type.file())
                    .keySet();
            for (MethodCode method : type.methods()) {
                String name = SourceNames.stable(method.key().name());
                String lines = String.join("", method.lineTokens());
                methods.add(new Method(
                        name,
                        method.digest(),
                        lines,
                        String.join("", method.calls()),
                        uncompiled.contains(method.key())));
            }
        }
        all.replaceAll((_, methods) -> methods.stream()
                .sorted(Comparator.comparing(Method::name).thenComparing(Method::digest))
                .distinct()
                .toList());
        return all;
    }

    /** The edits of the whole project since this commit. Of the classes that share a name, a changed one is compared. */
    public Edits editsIn(Map<String, List<CompiledClass>> now) {
        SortedMap<String, List<SavedMethod>> all = new TreeMap<>();
        Map<String, CompiledClass> compiled = new TreeMap<>();
        Set<String> names = new TreeSet<>(modules.keySet());
        names.addAll(now.keySet());
        for (String module : names) {
            List<CompiledClass> classes = now.getOrDefault(module, List.of());
            Map<String, List<Method>> earlier = modules.getOrDefault(module, Map.of());
            Map<String, List<Method>> later = methods(classes);
            Predicate<String> changed =
                    name -> later.containsKey(name) && !later.get(name).equals(earlier.get(name));
            earlier.forEach((name, saved) ->
                    all.merge(name, outlines(saved), (other, own) -> changed.test(name) ? own : other));
            classes.forEach(type -> compiled.merge(
                    type.name(), type, (other, own) -> changed.test(SourceNames.stable(type.name())) ? own : other));
        }
        return new Edits(
                new SavedCode(Collections.emptySortedMap(), new Inventory(all, true, MainResources.UNKNOWN)),
                ProjectCode.ofBuild(List.copyOf(compiled.values())),
                uncompiled());
    }

    /** The methods that are too long to compile, by stable keys without a descriptor. */
    private Set<MethodKey> uncompiled() {
        Set<MethodKey> found = new HashSet<>();
        modules.values()
                .forEach(classes -> classes.forEach((name, methods) -> methods.stream()
                        .filter(Method::uncompiled)
                        .forEach(method -> found.add(new MethodKey(name, method.name(), "")))));
        return found;
    }

    private static List<SavedMethod> outlines(List<Method> methods) {
        return methods.stream()
                .map(method -> new SavedMethod(
                        method.name(),
                        "",
                        method.digest(),
                        "",
                        new SavedMethod.Tokens(method.lines(), method.calls()),
                        Optional.empty()))
                .toList();
    }
}
