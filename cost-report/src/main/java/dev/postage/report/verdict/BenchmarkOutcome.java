package dev.postage.report.verdict;

import dev.postage.report.runs.FailureKind;
import java.util.Optional;

/** Decides whether the result of a benchmark counts for the exit code, given its result at the base. */
public enum BenchmarkOutcome {
    /** The base was measured, so any result counts, including a failure. */
    COMPARED,
    /** The base has no such benchmark. */
    NEW,
    /** The benchmark spins, and either is new or already spun at the base. */
    SPINS,
    /** The benchmark spins only at the base. */
    SPUN_AT_BASE,
    /** The benchmark fails only at the base. */
    REPAIRED,
    /** The benchmark fails on both sides, so the change is not to blame. */
    STILL_FAILS,
    /** The benchmark fails on both sides, but Postage's choice of JVM may be the cause, so it is not excused. */
    POSSIBLY_WRONG_JVM;

    /**
     * The outcome of one benchmark.
     *
     * @param before empty if the base has no such benchmark
     */
    public static BenchmarkOutcome of(Optional<ScenarioResult> before, ScenarioResult now) {
        boolean spins = Failed.is(now, FailureKind.SPINNING);
        if (before.isEmpty()) {
            return spins ? SPINS : NEW;
        }
        return switch (before.get()) {
            case Judged _ -> COMPARED;
            case Failed old when old.kind() == FailureKind.SPINNING -> spins ? SPINS : SPUN_AT_BASE;
            case Failed _ -> afterFailure(now);
        };
    }

    private static BenchmarkOutcome afterFailure(ScenarioResult now) {
        return switch (now) {
            case Judged _ -> REPAIRED;
            case Failed failed
            when failed.kind() == FailureKind.JVM_LIMIT || failed.kind() == FailureKind.WRONG_DELIVERIES ->
                POSSIBLY_WRONG_JVM;
            case Failed _ -> STILL_FAILS;
        };
    }

    /** Whether the result is reported, and so counts for the exit code. */
    public boolean counts() {
        return this != SPINS && this != STILL_FAILS;
    }
}
