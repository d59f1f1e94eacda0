package dev.postage.report.check.junit;

import dev.postage.report.cost.Figures;
import dev.postage.report.verdict.ScenarioResult;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of a test, and what happened to its baseline.
 *
 * @param result the verdict, or why the test could not be measured
 * @param settings the JVM options for assertions and locale that it was measured with
 * @param renamed the entry of its old name, if it was compared with one
 * @param replaced the entry that a renewal replaced, if that had another name or cost
 * @param saved the baseline file or the file of an accepted cost, if one was written
 * @param alone the numbers of its baseline, if the result has slightly different ones from a shared JVM
 */
public record TestOutcome(
        ScenarioResult result,
        List<String> settings,
        Optional<TestEntry> renamed,
        Optional<TestEntry> replaced,
        Optional<Path> saved,
        Optional<Figures> alone) {
    public TestOutcome {
        settings = List.copyOf(settings);
    }

    /** The outcome of a test that has left its baseline as it was. */
    static TestOutcome of(ScenarioResult result, List<String> settings, Optional<Figures> alone) {
        return new TestOutcome(result, settings, Optional.empty(), Optional.empty(), Optional.empty(), alone);
    }
}
