package dev.postage.report.document.section.table;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;

/**
 * How much a report lists.
 *
 * @param verbose whether a terminal also shows the details, and shortens nothing
 * @param allTests whether the main table of a suite has every test, and not only the most expensive ones
 * @param lines how many of the most expensive source lines a terminal shows; 0 for none
 * @param rankedBy the metric that makes a line expensive
 */
public record Verbosity(boolean verbose, boolean allTests, int lines, MetricId rankedBy) {
    /** The environment variable that stands for {@code --verbose} in builds and tests, if it is {@code true}. */
    public static final String VARIABLE = "POSTAGE_VERBOSE";

    /** How many tests of a suite its main table lists by default. */
    public static final int MAX_TESTS = 40;

    /** The default. */
    public static final Verbosity BRIEF = new Verbosity(false, false);

    /** A report first tries to fit this many source lines on one screen. */
    public static final int USUAL_LINES = 12;

    /** Without source lines. */
    public Verbosity(boolean verbose, boolean allTests) {
        this(verbose, allTests, 0, Metric.INSTRUCTIONS);
    }

    /** Whether the source lines need the room of the further metrics. */
    public boolean isCrowded() {
        return lines > 0 && lines < USUAL_LINES;
    }

    /** Whether supporting tables have all their rows. */
    public boolean isComplete() {
        return verbose || allTests;
    }

    /** How many tests a table lists. */
    public int maxTests() {
        return allTests ? Integer.MAX_VALUE : MAX_TESTS;
    }
}
