package dev.postage.report.runs;

/** Why a scenario has no cost, as far as a decision depends on it. */
public enum FailureKind {
    /** A JVM was ended at its time limit. */
    TIME_LIMIT,
    /** A JVM ran out of stack or memory, or was too old for a class. */
    JVM_LIMIT,
    /** The program did not handle as many messages as it was asked to. */
    WRONG_DELIVERIES,
    /** A benchmark spins while it waits for another thread. */
    SPINNING,
    /** A test with {@code @MessageCost} failed before any message had passed. */
    TEST_NEVER_PASSED,
    /** Such a test was not given the requested arguments in the measured JVM. */
    TEST_ARGUMENTS_DIFFER,
    /** Any other reason. */
    OTHER
}
