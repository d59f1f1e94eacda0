package dev.postage.report.runs;

/** Creates the exceptions for unusable counts, for tests in other packages. */
public final class RunFailures {
    public static final String MESSAGE = "the counts are unusable";

    private RunFailures() {}

    public static RunException of(RunException.Reason reason, boolean neverEntered) {
        return new RunException(reason, MESSAGE, neverEntered);
    }
}
