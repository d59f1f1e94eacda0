package dev.postage.agent.metrics;

import dev.postage.agent.sites.MethodSite;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The methods of one name in all classes loaded so far, and which of them count their calls. They are taken from class files,
 * because reflection would load the types of their parameters before the program does. Classes with the same name share an entry.
 *
 * <p>Safe for use by several threads. Reading takes no lock.
 */
final class MethodIndex {
    private final Map<String, List<DeclaredMethod>> declared = new ConcurrentHashMap<>();

    /** Descriptors by class. A class that was not instrumented has no entry. */
    private final Map<String, List<String>> counting = new ConcurrentHashMap<>();

    synchronized void add(ClassOutline outline) {
        String key = NamedMethod.dotted(outline.name());
        List<DeclaredMethod> methods = new ArrayList<>(outline.methods());
        for (DeclaredMethod known : declared.getOrDefault(key, List.of())) {
            if (!declares(methods, known.descriptor())) {
                methods.add(known);
            }
        }
        declared.put(key, methods);
    }

    private static boolean declares(List<DeclaredMethod> methods, String descriptor) {
        for (DeclaredMethod method : methods) {
            if (method.descriptor().equals(descriptor)) {
                return true;
            }
        }
        return false;
    }

    /** Records that a class has been instrumented, and which of its methods count. */
    synchronized void addCounting(String className, List<MethodSite> methods) {
        String key = NamedMethod.dotted(className);
        List<String> descriptors = new ArrayList<>(counting.getOrDefault(key, List.of()));
        for (MethodSite method : methods) {
            if (!descriptors.contains(method.descriptor())) {
                descriptors.add(method.descriptor());
            }
        }
        counting.put(key, descriptors);
    }

    List<DeclaredMethod> declaredBy(Class<?> type) {
        return declared.getOrDefault(key(type), List.of());
    }

    boolean isInstrumented(Class<?> type) {
        return counting.containsKey(key(type));
    }

    boolean counts(Class<?> type, DeclaredMethod method) {
        return counting.getOrDefault(key(type), List.of()).contains(method.descriptor());
    }

    private static String key(Class<?> type) {
        return NamedMethod.dotted(ClassHierarchy.name(type));
    }
}
