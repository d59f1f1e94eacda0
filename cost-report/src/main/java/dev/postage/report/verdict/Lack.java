package dev.postage.report.verdict;

/** Something that a run of a suite has counted, but that its saved baseline does not know. */
public enum Lack {
    /** An entry's total includes work such as class loading, of an unknown amount. */
    ONE_TIME_WORK,
    /** An entry's total includes the test's own code and its mocks. */
    SCAFFOLDING,
    /** An entry leaves out the work that its row hands over. */
    OTHER_THREADS,
    /** A set-up method or container has no entry, although its tests have. */
    SET_UP,
    /** An entry has no figure for a metric with a default limit. */
    METRICS,
    /** The baseline does not record what any method cost with its callees. */
    METHOD_COSTS,
    /** The digest of a test's data may cover only a part of it. */
    TEST_DATA,
    /** The baseline cannot show whether a resource has changed. */
    RESOURCES,
    /** The baseline has no totals for startup and background threads. */
    OUTSIDE_WORK
}
