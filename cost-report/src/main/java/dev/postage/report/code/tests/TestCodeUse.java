package dev.postage.report.code.tests;

import dev.postage.report.code.changes.ProjectCode;
import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.code.classes.InliningMethod;
import dev.postage.report.code.classes.MethodCode;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Which of its test code a build has used. Classes go by their binary names, and methods by their names alone.
 *
 * @param executed the methods that ran, for each test class that was loaded
 * @param idle the other methods, for each test class that was compiled
 * @param calls what each of their methods calls, for finding {@link RewrittenTests}
 * @param inlining the {@linkplain InliningMethod#ownDigest own digests} of the loaded methods that inline functions,
 *     including those of the main code
 */
public record TestCodeUse(
        Map<String, Set<String>> executed,
        Map<String, Set<String>> idle,
        Map<String, Set<String>> calls,
        Set<String> inlining) {
    /** Adds up the modules of a build, whose tests may use each other's classes. */
    public static TestCodeUse of(Collection<ProjectCode> modules) {
        Map<String, Set<String>> executed = new TreeMap<>();
        Map<String, Set<String>> idle = new TreeMap<>();
        modules.stream()
                .flatMap(code -> code.files().loaded().stream())
                .filter(CompiledClass::ofTests)
                .forEach(type -> executed.put(type.name(), new TreeSet<>()));
        modules.stream()
                .flatMap(code -> code.executed().keySet().stream())
                .filter(method -> executed.containsKey(method.className()))
                .forEach(method -> executed.get(method.className()).add(method.name()));
        modules.stream()
                .flatMap(code -> code.files().built().stream())
                .filter(CompiledClass::ofTests)
                .flatMap(type -> type.methods().stream().map(MethodCode::key))
                .filter(method ->
                        !executed.getOrDefault(method.className(), Set.of()).contains(method.name()))
                .forEach(method -> idle.computeIfAbsent(method.className(), _ -> new TreeSet<>())
                        .add(method.name()));
        Map<String, Set<String>> calls = new TreeMap<>();
        modules.stream().map(RewrittenTests::callsByMethod).forEach(calls::putAll);
        Set<String> inlining = new TreeSet<>();
        modules.forEach(
                code -> InliningMethod.in(code.files().loaded(), code.files().built())
                        .forEach(method -> inlining.add(method.ownDigest())));
        return new TestCodeUse(executed, idle, calls, inlining);
    }

    /** Adds what an earlier run of all tests has used to that of a run of only some. */
    public TestCodeUse with(TestCodeUse whole) {
        Map<String, Set<String>> allExecuted = new TreeMap<>(executed);
        Map<String, Set<String>> stillIdle = new TreeMap<>(idle);
        whole.executed.forEach((type, methods) -> {
            Set<String> own = new TreeSet<>(methods);
            own.addAll(executed.getOrDefault(type, Set.of()));
            allExecuted.put(type, own);
            stillIdle.computeIfPresent(type, (_, names) -> {
                Set<String> rest = new TreeSet<>(names);
                rest.removeAll(own);
                return rest;
            });
        });
        Map<String, Set<String>> allCalls = new TreeMap<>(whole.calls);
        allCalls.putAll(calls);
        Set<String> allInlining = new TreeSet<>(whole.inlining);
        allInlining.addAll(inlining);
        return new TestCodeUse(allExecuted, stillIdle, allCalls, allInlining);
    }

    /** Whether the build compiled a test, but ran neither that method nor, if it is inherited, any of its class. */
    public boolean leftOut(String className, String method) {
        return idle.containsKey(className) && (idle.get(className).contains(method) || !ran(className));
    }

    boolean loaded(String className) {
        return executed.containsKey(className);
    }

    boolean ran(String className) {
        return !executed.getOrDefault(className, Set.of()).isEmpty();
    }

    boolean ran(String className, String method) {
        return executed.getOrDefault(className, Set.of()).contains(method);
    }
}
