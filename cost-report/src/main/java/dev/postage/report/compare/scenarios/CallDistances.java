package dev.postage.report.compare.scenarios;

import dev.postage.report.launch.classpath.MethodCalls;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.objectweb.asm.ClassReader;

/**
 * Estimates from class files how many calls lie between a method and the nearest changed one. Reflection and callbacks
 * from libraries are missed, so the result can order benchmarks, but cannot rule any out.
 */
final class CallDistances {
    private final Map<String, List<String>> parents = new HashMap<>();
    private final Map<String, List<String>> children = new HashMap<>();
    private final Map<MethodKey, Set<MethodKey>> callers = new HashMap<>();
    private final Map<String, Integer> distances = new HashMap<>();

    /** @param classFiles the project's classes; unreadable ones are ignored */
    CallDistances(Collection<byte[]> classFiles, Collection<MethodKey> changed) {
        classFiles.forEach(this::read);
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
        return related(name[0], parents).stream()
                .map(type -> type + "#" + name[1])
                .filter(distances::containsKey)
                .mapToInt(distances::get)
                .min();
    }

    /** A call can name a supertype of the method's class, a subclass that inherits it, or an interface of that subclass. */
    private List<MethodKey> callersOf(MethodKey method) {
        Set<String> owners = new HashSet<>(Set.of(method.className()));
        if (!method.name().equals("<init>")) {
            related(method.className(), children).forEach(type -> owners.addAll(related(type, parents)));
        }
        return owners.stream()
                // nearly all code calls Object.toString or Function.apply
                .filter(parents::containsKey)
                .map(owner -> new MethodKey(owner, method.name(), method.descriptor()))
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

    /** A class and all that the links lead to. */
    private static Set<String> related(String type, Map<String, List<String>> links) {
        Set<String> found = new HashSet<>();
        Deque<String> pending = new ArrayDeque<>(List.of(type));
        while (!pending.isEmpty()) {
            String next = pending.remove();
            if (found.add(next)) {
                pending.addAll(links.getOrDefault(next, List.of()));
            }
        }
        return found;
    }

    private void read(byte[] classFile) {
        try {
            ClassReader reader = new ClassReader(classFile);
            String type = binary(reader.getClassName());
            List<String> supertypes = new ArrayList<>(List.of(reader.getInterfaces()));
            supertypes.add(String.valueOf(reader.getSuperName()));
            supertypes.replaceAll(CallDistances::binary);
            parents.put(type, supertypes);
            supertypes.forEach(parent ->
                    children.computeIfAbsent(parent, any -> new ArrayList<>()).add(type));
            MethodCalls.forEach(reader, any -> true, this::addCall);
        } catch (RuntimeException unreadable) {
            // ASM does not validate its input, so damage may cause any exception
            return;
        }
    }

    private void addCall(MethodKey caller, MethodKey callee) {
        callers.computeIfAbsent(callee, any -> new HashSet<>()).add(caller);
    }

    private static String binary(String internalName) {
        return internalName.replace('/', '.');
    }
}
