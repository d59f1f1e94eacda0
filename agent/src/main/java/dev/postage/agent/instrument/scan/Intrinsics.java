package dev.postage.agent.instrument.scan;

import java.util.Set;

/**
 * Decides how to treat the methods that the JIT compiler may replace with intrinsics, in the unit
 * {@code CountingUnit.OUTSIDE_INTRINSICS}. A replaced method no longer runs its bytecode, so neither it nor its callees
 * may be counted while it is still interpreted. The objects that it returns are counted at the call site, by
 * {@code IntrinsicCall}.
 *
 * <p>Boxing and string builders are counted in full, although the JIT compiler may remove them. Counts in this unit
 * can still depend on the compiler for implicit exceptions, AES-GCM and the Vector API. An array that an intrinsic
 * returns to a method handle is not counted.
 */
public final class Intrinsics {
    private static final String CANDIDATE = "Ljdk/internal/vm/annotation/IntrinsicCandidate;";

    /**
     * Intrinsic candidates that are counted normally. The JVM marks them for other purposes, or the agent prevents
     * replacement.
     */
    private static final Set<String> NEVER_REPLACED = Set.of(
            "java/lang/reflect/Method#invoke",
            "java/util/stream/Streams$RangeIntSpliterator#forEachRemaining",
            // only replaced as a whole chain, which IntrinsicCall prevents by making the builder escape
            "java/lang/StringBuilder#<init>",
            "java/lang/StringBuilder#append",
            "java/lang/StringBuilder#toString",
            "java/lang/StringBuffer#<init>",
            "java/lang/StringBuffer#append",
            "java/lang/StringBuffer#toString",
            "java/lang/String#<init>",
            "java/lang/Integer#toString",
            // only eliminated if the box does not escape, which IntrinsicCall prevents
            "java/lang/Boolean#valueOf",
            "java/lang/Byte#valueOf",
            "java/lang/Character#valueOf",
            "java/lang/Short#valueOf",
            "java/lang/Integer#valueOf",
            "java/lang/Long#valueOf",
            "java/lang/Float#valueOf",
            "java/lang/Double#valueOf");

    /** The methods that make calls only in order to throw. Exceptions are always created by bytecode. */
    private static final Set<String> CALL_TO_THROW = Set.of(
            "java/lang/Class#cast",
            "java/nio/Buffer#checkIndex",
            "java/util/Objects#checkIndex",
            "jdk/internal/util/Preconditions#checkIndex",
            "jdk/internal/util/Preconditions#checkFromToIndex",
            "jdk/internal/util/Preconditions#checkFromIndexSize");

    /** The methods that branch on the result of an intrinsic, which may differ from that of its bytecode. */
    private static final Set<String> LED_BY_ANSWER = Set.of(
            "jdk/internal/util/ArraysSupport#mismatch",
            "java/math/BigInteger#oddModPow",
            "java/util/Base64$Decoder#decode0",
            "java/util/DualPivotQuicksort#sort");

    private Intrinsics() {}

    /** How much of a method is counted. */
    public enum Body {
        /** Everything. */
        COUNTED,
        /** Only the objects that it creates. It calls counted code only in order to throw. */
        LEFT,
        /** Nothing, including its callees. */
        MUTED
    }

    public static boolean candidate(MethodFacts facts) {
        return facts.annotations.contains(CANDIDATE);
    }

    /** Whether the optimising compiler replaces the method with code of its own. */
    static boolean isReplaced(String className, String name, MethodFacts facts) {
        return candidate(facts) && !NEVER_REPLACED.contains(className + "#" + name);
    }

    /**
     * How the body of a method is counted.
     *
     * @param classHasCandidates whether any method of the class is one that a compiler may replace
     */
    public static Body body(String className, String name, MethodFacts facts, boolean classHasCandidates) {
        String method = className + "#" + name;
        boolean ledByOther = method.equals("java/nio/BufferMismatch#mismatch");
        if (ledByOther || (classHasCandidates && LED_BY_ANSWER.contains(method))) {
            return Body.MUTED;
        }
        if (!candidate(facts) || NEVER_REPLACED.contains(method)) {
            return Body.COUNTED;
        }
        return facts.calls > 0 && !CALL_TO_THROW.contains(method) ? Body.MUTED : Body.LEFT;
    }
}
