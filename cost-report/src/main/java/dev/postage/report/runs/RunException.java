package dev.postage.report.runs;

import java.io.Serial;

/** Thrown when the counts of a run cannot be trusted. The message says what is wrong and what to do next. */
public final class RunException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final Reason reason;
    private final boolean neverEntered;

    RunException(Reason reason, String message) {
        this(reason, message, false);
    }

    RunException(Reason reason, String message, boolean neverEntered) {
        super(message);
        this.neverEntered = neverEntered;
        this.reason = reason;
    }

    /** Why the counts cannot be used. */
    public Reason reason() {
        return reason;
    }

    /** The kind of failure that this causes. */
    public FailureKind kind() {
        return reason == Reason.WRONG_DELIVERIES ? FailureKind.WRONG_DELIVERIES : FailureKind.OTHER;
    }

    /** Whether no thread ever entered the code to be counted, for example because its name is misspelt. */
    public boolean neverEntered() {
        return neverEntered;
    }

    /** Why counts cannot be used. */
    public enum Reason {
        /** The delivery point was not passed exactly as often as asked. */
        WRONG_DELIVERIES,
        /** No selected thread executed anything. */
        ZERO_COUNTS,
        /** The first delivery never began or the last one never ended. */
        NO_WINDOW,
        /** The records contradict each other, as those of a damaged or hand-made counts file do. */
        INCONSISTENT,
        /** A requested metric names nothing that can be counted. */
        UNCOUNTED_METRIC,
        /** Runs that do not belong together: other JVM, other program, or not in ascending order. */
        UNMATCHED_RUNS
    }
}
