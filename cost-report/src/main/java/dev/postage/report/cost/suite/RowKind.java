package dev.postage.report.cost.suite;

/** What a row of a suite stands for. */
public enum RowKind {
    TEST,
    ENDPOINT,
    LISTENER,
    JOB,

    /** A method that runs before or after each test of a class, or all of them. */
    SET_UP
}
