package dev.postage.agent.counts;

import java.util.List;

/**
 * What it takes to get from the cost of tests to that of the main code.
 *
 * @param points one element for each of {@link RawCounts#points()}, in the same order
 * @param setUps the methods around each test, and the containers of tests, that ran main code
 * @param background the main code's methods on the threads that worked for no test or request. By line, also
 *     the number of the calls that may be repeated work, and cost nothing themselves
 */
public record ProductionCounts(List<Scaffolding> points, List<SetUp> setUps, List<InclusiveCost> background) {
    /** Ends the name of a set-up that is a container: code that declares tests, such as Kotest's {@code When}. */
    public static final String CONTAINER = " (container)";

    /**
     * The work of test code, mocks and the test runner in one row, on all its threads and without one-time work.
     *
     * @param first in its first run
     * @param later in all later runs together
     * @param lowestRest the minimum of each metric in a later run without that work
     * @param highestRest the maximum in the same way
     * @param uses the code that did that work
     */
    public record Scaffolding(
            PointCounts.Cost first,
            PointCounts.Cost later,
            PointCounts.Cost lowestRest,
            PointCounts.Cost highestRest,
            List<CodeCounts.Use> uses) {}

    /** A set-up method, in the form of a test whose runs all ended normally. */
    public record SetUp(PointCounts counts, CodeCounts.Point details, Scaffolding scaffolding) {}
}
