package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuiltModule;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * How the tests of one build ended.
 *
 * @param passed the tests of which every run passed, or the last attempt
 * @param retried the passed tests that needed several attempts
 */
public record TestOutcomes(
        Set<ReportedTest> passed,
        Set<ReportedTest> retried,
        Set<ReportedTest> skipped,
        Map<ReportedTest, BuildResult.Outcome> failures) {
    private static final Pattern TIMEOUT = Pattern.compile("time[d -]{0,2}out", Pattern.CASE_INSENSITIVE);

    /** A module that broke down proves nothing, so it counts as one without tests. */
    public static TestOutcomes of(BuildResult results) {
        TestOutcomes all = new TestOutcomes(
                new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashMap<>());
        for (BuiltModule module : results.finished()) {
            results.outcomes().stream()
                    .filter(outcome -> outcome.module().equals(module.folder()))
                    .forEach(outcome -> all.add(module.name(), outcome));
        }
        all.failures.keySet().removeAll(all.retried);
        all.passed.addAll(all.retried);
        all.passed.removeAll(all.failures.keySet());
        all.skipped.removeAll(all.passed);
        return all;
    }

    private void add(String module, BuildResult.Outcome outcome) {
        ReportedTest test = new ReportedTest(module, outcome.className(), outcome.name());
        switch (outcome.status()) {
            case PASSED -> passed.add(test);
            case RETRIED -> retried.add(test);
            case SKIPPED -> skipped.add(test);
            case FAILED -> failures.put(test, outcome);
        }
    }

    /** Explains that a module has no counts; empty if that is because no test ran in it. */
    Optional<Trouble> whyUncounted(String module) {
        return ran().filter(test -> test.module().equals(module)).findFirst().map(this::troubleWith);
    }

    private Trouble troubleWith(ReportedTest uncounted) {
        if (passed.contains(uncounted)) {
            return new Trouble(
                    Trouble.Kind.UNCOUNTABLE,
                    "has tests that ran but were not counted, such as " + uncounted.className()
                            + ". The agent does not know their test framework, so add a test in JUnit, TestNG,"
                            + " Spock or Kotest");
        }
        return new Trouble(
                Trouble.Kind.OTHER,
                "has no test that passes. " + uncounted.className() + " fails with "
                        + failures.get(uncounted).description());
    }

    /** Whether a test of another run passed in this one. The set-up of a class is only reported if it fails. */
    boolean passes(ReportedTest test) {
        return passed.contains(test)
                || (!skipped.contains(test)
                        && passed.stream().anyMatch(test::isInClassOf)
                        && failures.keySet().stream().noneMatch(test::isInClassOf));
    }

    /** The tests that passed or failed. */
    Stream<ReportedTest> ran() {
        return Stream.concat(passed.stream(), failures.keySet().stream());
    }

    /** Whether the class of a test of another run took part in this one. */
    boolean hasClassOf(ReportedTest test) {
        return Stream.concat(ran(), skipped.stream()).anyMatch(test::isInClassOf);
    }

    /** The failed tests whose message speaks of a timeout. */
    List<ReportedTest> timedOut() {
        return failures.keySet().stream()
                .filter(test -> TIMEOUT.matcher(failures.get(test).firstLine()).find())
                .toList();
    }
}
