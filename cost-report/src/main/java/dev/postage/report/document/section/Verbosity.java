package dev.postage.report.document.section;

/**
 * How much a report lists.
 *
 * @param verbose whether a terminal also shows the self-checks that hold, and every item of each metric
 * @param allTests whether the main table of a suite has every test, and not only the most expensive ones
 */
public record Verbosity(boolean verbose, boolean allTests) {
    /** The default. */
    public static final Verbosity BRIEF = new Verbosity(false, false);
}
