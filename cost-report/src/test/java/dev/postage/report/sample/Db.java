package dev.postage.report.sample;

import dev.postage.agent.collect.ReadSteps;
import dev.postage.agent.counts.ReadPath;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Stands in for a database, a server and the agent, by noting the stack of each call. Thread-safe. */
public final class Db {
    private static final ThreadLocal<List<ReadPath>> PATHS = ThreadLocal.withInitial(ArrayList::new);

    private Db() {}

    /** Returns 1. */
    public static int run(String sql) {
        note(ReadPath.Kind.SQL, sql);
        return 1;
    }

    public static List<Integer> list(String sql) {
        return List.of(run(sql));
    }

    public static void request(String path) {
        note(ReadPath.Kind.HTTP, path.substring(0, 0));
    }

    public static <T> T mock(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    note(ReadPath.Kind.MOCK, "");
                    return null;
                }));
    }

    /** Returns and forgets the paths of this thread. The main code is all in the class {@code Shop}. */
    public static List<ReadPath> takePaths() {
        List<ReadPath> paths = PATHS.get();
        PATHS.remove();
        return paths;
    }

    private static void note(ReadPath.Kind kind, String statement) {
        StackTraceElement[] stack = new Throwable().getStackTrace();
        Set<String> main = Stream.of(stack)
                .map(StackTraceElement::getClassName)
                .filter(name -> name.startsWith("Shop"))
                .collect(Collectors.toSet());
        String line = new ReadPath(kind, statement, ReadSteps.in(stack, main)).line();
        PATHS.get().addAll(ReadPath.in(Map.of(ReadPath.ENTRY, line)));
    }
}
