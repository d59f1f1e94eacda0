package dev.postage.agent.counts;

/** The phrases by which a counts file links code that could not be instrumented to the tests that ran it. */
public final class UncountedCode {
    /** Ends a {@link Coverage.Uncounted#reason} if every test that ran the code, other than as one-time work, has a problem. */
    public static final String TRACED = " (only its callers are affected)";

    /**
     * The prefix of the {@link CodeCounts.Point#problem} of a test that ran such code. The name of the code follows.
     */
    public static final String PROBLEM = "it ran code that could not be counted, in ";

    /** The fingerprint's entry for how often such code has run in the background of a service, and after a space, the last name. */
    public static final String IN_BACKGROUND = "program.uncountedInBackground";

    /**
     * The fingerprint's entry for when such code ran in a JVM that Postage started. Its items are separated by a comma
     * and a space, and have four fields: the number of calls and loop iterations, how many deliveries had ended when it
     * last ran before the end of the final one, the calls and iterations after that, and its {@link
     * Coverage.Uncounted#className}. Code that is not listed may have run at any time.
     */
    public static final String PASSES = "program.uncountedPasses";

    private UncountedCode() {}
}
