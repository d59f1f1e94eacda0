package dev.postage.report.launch;

import dev.postage.report.runs.FailureKind;
import java.io.Serial;
import java.util.List;

/** Gives a {@link LaunchException} a {@link FailureKind}. That class is frozen, so its cause carries the kind. */
public final class LaunchFailures {
    private static final class Cause extends Exception {
        @Serial
        private static final long serialVersionUID = 1L;

        private final FailureKind kind;

        Cause(FailureKind kind) {
            super(kind.name(), null, false, false);
            this.kind = kind;
        }
    }

    private LaunchFailures() {}

    /** An exception of this kind. */
    public static LaunchException of(FailureKind kind, String sentence, List<String> lastLines) {
        LaunchException failure = new LaunchException(sentence, lastLines);
        failure.initCause(new Cause(kind));
        return failure;
    }

    /** The kind that an exception was given, or else {@link FailureKind#OTHER}. */
    public static FailureKind kindOf(LaunchException failure) {
        return failure.getCause() instanceof Cause cause ? cause.kind : FailureKind.OTHER;
    }
}
