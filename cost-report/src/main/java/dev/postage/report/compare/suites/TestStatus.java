package dev.postage.report.compare.suites;

/** What became of a test that did not simply pass with its counts in the first run. */
public enum TestStatus {
    /** The test fails without the agent too. */
    FAILING,
    /** The test fails only with the agent, so it was counted up to that failure. */
    CUT_SHORT,
    /** The test passed, but its counts include a failed attempt. */
    RETRIED,
    /** The test passed, but its JVM left no counts. */
    LOST,
    /** The test passed when it was counted again, and its costs are from that run. */
    RECOUNTED,
    /** The test passed, but has no usable counts even after that. */
    MISSING,
    /** The test cannot be given the same random data at both commits. */
    UNEQUAL_DATA
}
