package dev.postage.report.cost.suite;

/** What a row of a suite stands for. */
public enum RowKind {
    TEST,
    ENDPOINT,
    LISTENER,
    JOB,

    /** A method that runs before or after each test of a class. */
    SET_UP
}
