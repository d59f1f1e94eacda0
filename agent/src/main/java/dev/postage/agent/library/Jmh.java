package dev.postage.agent.library;

import java.util.List;

/**
 * JMH generates a stub for each benchmark, which calls it a given number of times in single-shot mode. Class names are internal names.
 *
 * <p>The benchmark method itself makes a poor delivery point: it may be inherited, and set-up code often calls it to check its result.
 * So two annotations that do not exist stand for places in the stubs.
 */
public final class Jmh implements Library {
    /** As a delivery point or an {@code inside} method: each call that a stub makes to its benchmark. */
    public static final String CALL = "dev/postage/jmh/Call";

    /** As a delivery point: each call of a stub, which runs one batch. */
    public static final String BATCH = "dev/postage/jmh/Batch";

    private static final String STUB = "_ss_jmhStub";

    Jmh() {}

    @Override
    public String name() {
        return "JMH";
    }

    @Override
    public List<ClassPattern> reporterClasses() {
        return List.of(
                new ClassPattern("org/openjdk/jmh/runner/Runner"),
                new ClassPattern("org/openjdk/jmh/runner/BaseRunner"));
    }

    /** Whether a method is the single-shot stub of a benchmark. */
    public static boolean isStub(String className, String method) {
        return className.endsWith("_jmhTest") && method.endsWith(STUB);
    }

    /** Whether an instruction reads the clock with which a stub times its benchmark. */
    public static boolean readsClock(String owner, String method) {
        return method.equals("nanoTime") && owner.equals("java/lang/System");
    }

    /** Whether an instruction in a stub calls its benchmark, or a set-up or tear-down method of the same name. */
    public static boolean callsBenchmark(String stub, String owner, String method) {
        return owner.endsWith("_jmhType") && stub.equals(method.concat(STUB));
    }

    /** Whether a method only keeps a value from being optimised away. It does so differently in each release, and at random. */
    public static boolean isBlackhole(String className, String method) {
        return className.equals("org/openjdk/jmh/infra/Blackhole") && method.equals("consume");
    }
}
