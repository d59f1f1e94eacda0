package dev.postage.report.compare.scenarios;

import dev.postage.report.code.classes.ClassFile;
import dev.postage.report.code.classes.ClassIndex;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;

/**
 * Estimates from class files how many calls lie between a method and the nearest changed one. Reflection and callbacks
 * from libraries are missed, so the result can order benchmarks, but cannot rule any out.
 */
final class CallDistances {
    private final ClassIndex classes;
    private final Map<MethodKey, Set<MethodKey>> callers = new HashMap<>();
    private final Map<String, Integer> distances = new HashMap<>();

    /** @param classFiles the project's classes; unreadable ones are ignored */
    CallDistances(Collection<byte[]> classFiles, Collection<MethodKey> changed) {
        List<ClassFile> files = classFiles.stream()
                .flatMap(bytes -> ClassFile.of(bytes).stream())
                .toList();
        classes = ClassIndex.of(files.stream());
        for (ClassFile file : files) {
            for (ClassFile.Call call : file.callsOf(_ -> true)) {
                callers.computeIfAbsent(call.callee(), _ -> new HashSet<>()).add(call.caller());
            }
        }
        Map<MethodKey, Integer> found = new HashMap<>();
        changed.forEach(method -> found.put(method, 0));
        Deque<MethodKey> pending = new ArrayDeque<>(changed);
        while (!pending.isEmpty()) {
            MethodKey method = pending.remove();
            distances.putIfAbsent(method.className() + "#" + method.name(), found.get(method));
            for (MethodKey caller :
                    method.name().equals("<clinit>") ? usersOf(method.className()) : callersOf(method)) {
                if (found.putIfAbsent(caller, found.get(method) + 1) == null) {
                    pending.add(caller);
                }
            }
        }
    }

    /** The number of calls from {@code package.Class#method}, which may be inherited; empty if none were found. */
    OptionalInt from(String method) {
        String[] name = method.split("#", 2);
        return classes.ancestorsOf(internal(name[0])).stream()
                .map(type -> binary(type) + "#" + name[1])
                .filter(distances::containsKey)
                .mapToInt(distances::get)
                .min();
    }

    /** A call can name a supertype of the method's class, a subclass that inherits it, or an interface of that subclass. */
    private List<MethodKey> callersOf(MethodKey method) {
        String declaring = internal(method.className());
        Set<String> owners = new HashSet<>(Set.of(declaring));
        if (!method.name().equals("<init>")) {
            owners.addAll(classes.ancestorsOf(declaring));
            classes.subtypesOf(declaring).forEach(type -> owners.addAll(classes.ancestorsOf(type)));
        }
        return owners.stream()
                // nearly all code calls Object.toString or Function.apply
                .filter(classes::has)
                .map(owner -> new MethodKey(binary(owner), method.name(), method.descriptor()))
                .flatMap(callee -> callers.getOrDefault(callee, Set.of()).stream())
                .toList();
    }

    /** Nothing calls a static initialiser, but it sets the constants and tables of all its class's methods. */
    private List<MethodKey> usersOf(String type) {
        return callers.entrySet().stream()
                .filter(calls -> calls.getKey().className().equals(type))
                .flatMap(calls -> calls.getValue().stream())
                .toList();
    }

    private static String internal(String binaryName) {
        return binaryName.replace('.', '/');
    }

    private static String binary(String internalName) {
        return internalName.replace('/', '.');
    }
}
