package dev.postage.report.compare.suites;

/** What became of a test that did not simply pass with its counts in the first run. */
public enum TestStatus {
    /** It fails without the agent too. */
    FAILING,
    /** It fails only with the agent, so it was counted up to that failure. */
    CUT_SHORT,
    /** It passed, but its counts include a failed attempt. */
    RETRIED,
    /** It passed, but its JVM left no counts. */
    LOST,
    /** It passed when it was counted again, and its costs are from that run. */
    RECOUNTED,
    /** It passed, but has no usable counts even after that. */
    MISSING,
    /** It cannot be given the same random data at both commits. */
    UNEQUAL_DATA
}
