package dev.postage.agent.counts;

/** The phrases by which a counts file links code that could not be instrumented to the tests that ran it. */
public final class UncountedCode {
    /** Ends a {@link Coverage.Uncounted#reason} if every test that ran the code, other than as one-time work, has a problem. */
    public static final String TRACED = " (only its callers are affected)";

    /** Begins the {@link CodeCounts.Point#problem} of such a test. The name of the code follows. */
    public static final String PROBLEM = "it ran code that could not be counted, in ";

    /** The fingerprint's entry for how often such code has run in the background of a service, and after a space, the last name. */
    public static final String IN_BACKGROUND = "program.uncountedInBackground";

    private UncountedCode() {}
}
