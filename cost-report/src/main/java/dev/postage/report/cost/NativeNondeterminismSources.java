package dev.postage.report.cost;

import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds calls to native methods whose results differ between JVMs, such as the clock. Native methods execute no
 * bytecode and so appear in no count; they are found in the class files of their callers.
 */
final class NativeNondeterminismSources {
    private static final Set<String> NATIVE = Set.of(
            "java.lang.System#nanoTime",
            "java.lang.System#currentTimeMillis",
            "java.lang.System#identityHashCode",
            "java.lang.Runtime#freeMemory",
            "java.lang.Runtime#totalMemory");

    private final Function<String, Set<MethodKey>> called;

    /** @param called gives the methods that a class calls, by class name; empty if its class file is not found */
    NativeNondeterminismSources(Function<String, Set<MethodKey>> called) {
        this.called = called;
    }

    /** The sources that the unexplained methods may have called or, failing that, those that any method may have called. */
    List<Exactness.Suspect> of(List<MethodSpread> differing, Set<MethodKey> counted) {
        List<MethodKey> unexplained = differing.stream()
                .filter(spread -> spread.cause() == Cause.UNKNOWN)
                .map(MethodSpread::method)
                .toList();
        List<Exactness.Suspect> near = calledIn(unexplained);
        return near.isEmpty() && !unexplained.isEmpty() ? calledIn(List.copyOf(counted)) : near;
    }

    private List<Exactness.Suspect> calledIn(List<MethodKey> callers) {
        Set<MethodKey> found = new TreeSet<>();
        List<Exactness.Suspect> suspects = new ArrayList<>();
        for (String caller :
                callers.stream().map(MethodKey::className).distinct().toList()) {
            for (MethodKey method : new TreeSet<>(called.apply(caller))) {
                if (NATIVE.contains(method.qualifiedName()) && found.add(method)) {
                    suspects.add(NondeterminismSources.suspect(method, Optional.of(caller)));
                }
            }
        }
        return suspects;
    }
}
