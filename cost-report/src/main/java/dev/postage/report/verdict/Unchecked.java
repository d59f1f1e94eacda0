package dev.postage.report.verdict;

/** Why a row of a suite was not checked. */
public enum Unchecked {
    /** The test ended with an unexpected exception, now or at the base. */
    FAILING,
    /** The test failed when the baseline was saved. */
    REPAIRED,
    /** The baseline has no comparable entry for it. */
    NEW,
    /** The test ran at the base commit too, but has no counts from there. */
    UNCOUNTED,
    /** The test's data has changed. */
    OTHER_DATA,
    /** The test cannot be given the same random data at both commits. */
    RANDOM_DATA,
    /** The test ran test code that has changed. */
    EDITED,
    /** The test grew beyond its limits, but no change in the code explains that. */
    WAIVED
}
