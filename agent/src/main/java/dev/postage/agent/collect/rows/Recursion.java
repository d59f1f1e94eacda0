package dev.postage.agent.collect.rows;

import dev.postage.agent.counts.CodeCounts;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Finds the method that has filled a stack. */
final class Recursion {
    /** The JVM records 1,024 frames, so this finds cycles of up to a hundred methods. */
    private static final int MIN_FRAMES = 10;

    private Recursion() {}

    /**
     * Puts the method that recurses, if any, before the clause which says that the stack overflowed. Of a cycle it
     * names the alphabetically first, because the stack can end anywhere.
     *
     * @param code its methods are the project's own, and take precedence
     */
    static String explain(String overflowed, StackTraceElement[] stack, List<CodeCounts.Unit> code) {
        Map<String, Integer> frames = new TreeMap<>();
        SortedSet<String> recursing = new TreeSet<>();
        for (StackTraceElement frame : stack) {
            String method = frame.getClassName() + "." + frame.getMethodName();
            frames.put(method, frames.getOrDefault(method, 0) + 1);
            if (frames.get(method) == MIN_FRAMES) {
                recursing.add(method);
            }
        }
        SortedSet<String> own = new TreeSet<>();
        for (CodeCounts.Unit unit : code) {
            if (unit instanceof CodeCounts.Method method) {
                own.add(method.name().className() + "." + method.name().name());
            }
        }
        own.retainAll(recursing);
        return recursing.isEmpty()
                ? overflowed
                : (own.isEmpty() ? recursing : own).first() + " recursed until " + overflowed;
    }
}
