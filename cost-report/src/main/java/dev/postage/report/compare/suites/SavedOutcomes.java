package dev.postage.report.compare.suites;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * How the tests of a base commit ended.
 *
 * @param failing the tests that fail without the agent too
 * @param unfinished the tests that were counted only up to a failure
 * @param ran the tests that passed or failed
 * @param missing the tests that passed, but have no counts
 */
public record SavedOutcomes(
        List<ReportedTest> failing,
        List<ReportedTest> unfinished,
        List<ReportedTest> ran,
        List<ReportedTest> skipped,
        List<ReportedTest> missing) {

    static SavedOutcomes of(TestStatuses tests) {
        return new SavedOutcomes(
                tests.failing(),
                tests.unfinished(),
                tests.outcomes().ran().toList(),
                List.copyOf(tests.outcomes().skipped()),
                tests.missing());
    }

    SavedOutcomes map(UnaryOperator<List<ReportedTest>> change) {
        return new SavedOutcomes(
                change.apply(failing),
                change.apply(unfinished),
                change.apply(ran),
                change.apply(skipped),
                change.apply(missing));
    }

    SavedOutcomes plus(SavedOutcomes other) {
        return new SavedOutcomes(
                both(failing, other.failing),
                both(unfinished, other.unfinished),
                both(ran, other.ran),
                both(skipped, other.skipped),
                both(missing, other.missing));
    }

    private static List<ReportedTest> both(List<ReportedTest> some, List<ReportedTest> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }
}
