package dev.postage.report.document.section.table;

/**
 * How much a report lists.
 *
 * @param verbose whether a terminal also shows the details, and shortens nothing
 * @param allTests whether the main table of a suite has every test, and not only the most expensive ones
 */
public record Verbosity(boolean verbose, boolean allTests) {
    /** The environment variable that stands for {@code --verbose} in builds and tests, if it is {@code true}. */
    public static final String VARIABLE = "POSTAGE_VERBOSE";

    /** How many tests of a suite its main table lists by default. */
    public static final int MAX_TESTS = 40;

    /** The default. */
    public static final Verbosity BRIEF = new Verbosity(false, false);

    /** How many tests a table lists. */
    public int maxTests() {
        return allTests ? Integer.MAX_VALUE : MAX_TESTS;
    }
}
