package dev.postage.report.verdict.cause;

/** What a suite is compared with. */
public sealed interface Base permits Base.Saved, BaseCommit {
    Base SAVED = new Saved();

    /** A baseline that the user has saved. It cannot run again, and has only one total for each method. */
    record Saved() implements Base {}
}
