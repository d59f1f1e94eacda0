package dev.postage.agent.collect.classes;

import dev.postage.agent.counts.Coverage;
import dev.postage.agent.counts.UncountedCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Records which classes were instrumented, which were excluded and which failed. Thread-safe. */
public final class CoverageLog {
    private final Map<String, Integer> counted = new HashMap<>();
    private final Map<String, String> excluded = new HashMap<>();
    private final Map<String, String> failed = new HashMap<>();
    private long hiddenCounted;
    private long hiddenBefore;
    private long hiddenSeen;

    /** Records an instrumented class. */
    public synchronized void counted(String name, int methods, boolean hidden, List<String> tooLarge) {
        counted.put(name, methods);
        hiddenCounted += hidden ? 1 : 0;
        for (String method : tooLarge) {
            failed.put(
                    name + "#" + method,
                    "instrumenting it would exceed the limit of 65535 bytes, locals or stack slots per method");
        }
    }

    /** The class is left out on purpose. */
    public synchronized void excluded(String name, String reason) {
        excluded.put(name, reason);
    }

    /** Records a class that could not be instrumented. */
    public synchronized void failed(String name, String reason) {
        failed.put(name, reason);
    }

    /** Records that these methods of a class report which tests run them; without any, that the whole class does. */
    public synchronized void traced(String name, List<String> methods) {
        for (String method : methods) {
            traced(name + "#" + method, List.of());
        }
        if (methods.isEmpty()) {
            failed.put(name, failed.get(name) + UncountedCode.TRACED);
        }
    }

    /** Records a hidden class that was defined before the agent started. */
    public synchronized void hiddenBefore() {
        hiddenBefore++;
    }

    /** Records a hidden class that is being defined, whether or not it can be instrumented. */
    public synchronized void hiddenSeen() {
        hiddenSeen++;
    }

    /**
     * Takes the number of hidden classes at exit. If it exceeds those recorded, some were defined behind the agent's
     * back.
     */
    public synchronized void hiddenLoaded(long classes) {
        long missed = classes - hiddenBefore - hiddenSeen;
        if (missed > 0) {
            failed.put("(hidden classes)", missed + " defined out of the agent's reach");
        }
    }

    /** Whether the class has been recorded as counted, excluded or failed. */
    public synchronized boolean knows(String name) {
        return counted.containsKey(name) || excluded.containsKey(name) || failed.containsKey(name);
    }

    public synchronized Coverage coverage() {
        long methods = 0;
        for (int number : new ArrayList<>(counted.values())) {
            methods += number;
        }
        return new Coverage(counted.size(), methods, hiddenCounted, hiddenBefore, list(excluded), list(failed));
    }

    private static List<Coverage.Uncounted> list(Map<String, String> reasons) {
        List<Coverage.Uncounted> list = new ArrayList<>();
        // a copy: the loop itself may be what loads a class, and so makes the next entry
        for (Map.Entry<String, String> entry : new TreeMap<>(reasons).entrySet()) {
            list.add(new Coverage.Uncounted(entry.getKey(), entry.getValue()));
        }
        return list;
    }
}
