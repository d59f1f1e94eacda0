package dev.postage.report.document.section;

/**
 * How much a report lists.
 *
 * @param verbose whether a terminal also shows the details, and shortens nothing
 * @param allTests whether the main table of a suite has every test, and not only the most expensive ones
 */
public record Verbosity(boolean verbose, boolean allTests) {
    /** The environment variable that stands for {@code --verbose} in builds and tests, if it is {@code true}. */
    public static final String VARIABLE = "POSTAGE_VERBOSE";

    /** The default. */
    public static final Verbosity BRIEF = new Verbosity(false, false);
}
