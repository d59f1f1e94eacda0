package dev.postage.report.check.junit;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.runner.ResultCache;
import dev.postage.report.result.Result;
import dev.postage.report.runs.UncountedReach;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks a test with {@code @MessageCost} with as few JVMs as possible. It first runs in a JVM that it shares with other tests.
 * That JVM can only show that the test costs what it did on its own: what its baseline says, or what it cost when it last
 * passed. Earlier tests can mask a change, so the test must also have the same {@linkplain TestInputs inputs} as it had then.
 * Any other test is judged in JVMs of its own, so no verdict depends on the tests that ran before.
 *
 * @param cache holds the results of tests that passed although they differ from their baseline
 */
public record TestCheck(BaselinePolicy policy, Meter meter, ResultCache cache) {

    /** Measures the test in either kind of JVM. */
    public interface Meter extends BaselinePolicy.Meter {
        /**
         * Measures the test in a shared JVM.
         *
         * @param settings JVM options for assertions and locale
         * @return empty if that did not work
         * @throws LaunchException if no JVM can be started
         */
        Optional<Cost> inSharedJvm(List<String> settings) throws LaunchException, InterruptedException;

        /** Describes how the test is run, including the releases of the JDK, of Postage and of the libraries. */
        String setup();
    }

    /**
     * What a check has found.
     *
     * @param settings the JVM options for assertions and locale that the test was measured with
     * @param outcome empty if the document is the cached result of an earlier build
     */
    public record CheckedTest(Result document, List<String> settings, Optional<TestOutcome> outcome) {
        public CheckedTest {
            settings = List.copyOf(settings);
        }

        static CheckedTest of(TestOutcome outcome) {
            return new CheckedTest(documentOf(outcome.result()), outcome.settings(), Optional.of(outcome));
        }
    }

    /**
     * Measures the test, judges it and updates its baseline.
     *
     * @param obsolete the names of the entries whose test no longer exists
     * @throws IOException if a baseline cannot be read or written
     */
    public CheckedTest run(List<String> obsolete) throws LaunchException, IOException, InterruptedException {
        Optional<TestEntry> entry = policy.entry();
        Optional<TestInputs> inputs = policy.mayShareJvm() ? meter.inputs() : Optional.empty();
        Optional<Cost> shared = inputs.isPresent() ? meter.inSharedJvm(policy.settings(entry)) : Optional.empty();
        if (shared.isEmpty()) {
            return CheckedTest.of(policy.check(meter, obsolete));
        }
        if (!policy.saves(entry)) {
            Optional<CheckedTest> unchanged = policy.unchanged(shared.get(), entry, inputs.get())
                    .map(CheckedTest::of)
                    .or(() -> cached(shared.get(), entry, obsolete, inputs.get()));
            if (unchanged.isPresent()) {
                return unchanged.get();
            }
        }
        TestOutcome outcome = policy.check(meter, obsolete);
        if (outcome.result() instanceof Judged alone && outcome.renamed().isEmpty()) {
            // an accepted cost has a file too, but must leave the entry as it is
            if (policy.saves(entry)
                    && outcome.saved().isPresent()
                    && needsSharedTotals(shared.get(), alone.cost(), inputs.get())) {
                policy.saveSharedTotals(alone.cost(), shared.get(), meter);
            }
            remember(shared.get(), alone.cost(), obsolete, inputs.get());
        }
        return CheckedTest.of(outcome);
    }

    private Optional<CheckedTest> cached(
            Cost shared, Optional<TestEntry> entry, List<String> obsolete, TestInputs inputs) {
        return cache.find(key(shared, entry, obsolete, inputs), text -> {
            String[] parts = text.split("\n", 2);
            try {
                return SharedCounts.parse(parts[0]).match(shared)
                        ? Optional.of(new CheckedTest(
                                ReportDocument.read(parts[1]).result(), policy.settings(entry), Optional.empty()))
                        : Optional.empty();
            } catch (DocumentException _) {
                return Optional.empty();
            }
        });
    }

    private boolean needsSharedTotals(Cost shared, Cost alone, TestInputs inputs) throws IOException {
        BaselinePolicy next = nextBuild();
        return inputs.publicDigest().isPresent()
                && SharedCounts.areAlike(shared, alone)
                && next.unchanged(shared, next.entry(), inputs).isEmpty();
    }

    /** Judges as the next build will, which sees the baseline that this one may have saved. */
    private BaselinePolicy nextBuild() {
        return new BaselinePolicy(policy.test(), TestMode.CHECK, policy.baselines(), policy.onBuildServer());
    }

    private void remember(Cost shared, Cost alone, List<String> obsolete, TestInputs inputs) throws IOException {
        BaselinePolicy next = nextBuild();
        Optional<TestEntry> entry = next.entry();
        Judged judged = next.judge(alone, entry);
        if (ExitCode.of(List.of(judged), false) == ExitCode.WITHIN_LIMITS
                && next.unchanged(shared, entry, inputs).isEmpty()) {
            SharedCounts.of(shared, judged)
                    .ifPresent(counts -> cache.add(
                            key(shared, entry, obsolete, inputs),
                            counts.text() + "\n"
                                    + ReportDocument.of(documentOf(judged)).json()));
        }
    }

    /** All that a verdict depends on, apart from the counts. */
    private String key(Cost shared, Optional<TestEntry> entry, List<String> obsolete, TestInputs inputs) {
        Recorded.CoverageSize coverage = Recorded.CoverageSize.of(shared.runs());
        return Stream.of(
                        policy.test(),
                        meter.setup(),
                        inputs,
                        inputs.settings().isEmpty() ? "" : cache.salt(),
                        policy.settings(entry),
                        coverage.failed(),
                        UncountedReach.inSteadyCost(shared.runs()),
                        // without an entry of its own, the test may be compared with one of these
                        entry.isPresent() ? entry.get().recorded() : obsolete)
                .map(String::valueOf)
                .collect(Collectors.joining("\n"));
    }

    private static Result documentOf(ScenarioResult result) {
        return Result.of(new Report(List.of(result), false));
    }
}
