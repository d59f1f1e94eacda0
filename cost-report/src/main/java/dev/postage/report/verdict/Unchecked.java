package dev.postage.report.verdict;

/** Why a row of a suite was not checked. */
public enum Unchecked {
    /** It ended with an unexpected exception, now or at the base. */
    FAILING,
    /** It failed when the baseline was saved. */
    REPAIRED,
    /** The baseline has no comparable entry for it. */
    NEW,
    /** It ran at the base commit too, but has no counts from there. */
    UNCOUNTED,
    /** Its test data has changed. */
    OTHER_DATA,
    /** It cannot be given the same random data at both commits. */
    RANDOM_DATA,
    /** It ran test code that has changed. */
    EDITED,
    /** It grew beyond its limits, but no change in the code explains that. */
    WAIVED
}
