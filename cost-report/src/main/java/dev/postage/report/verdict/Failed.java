package dev.postage.report.verdict;

import dev.postage.report.runs.FailureKind;

/**
 * A scenario that could not be measured.
 *
 * @param scenario its name
 * @param reason what went wrong and what to do next, for people only
 */
public record Failed(String scenario, String reason, FailureKind kind) implements ScenarioResult {
    /** A failure of no particular kind. */
    public Failed(String scenario, String reason) {
        this(scenario, reason, FailureKind.OTHER);
    }

    /** Whether a result is a failure of this kind. */
    public static boolean is(ScenarioResult result, FailureKind kind) {
        return result instanceof Failed failed && failed.kind == kind;
    }
}
