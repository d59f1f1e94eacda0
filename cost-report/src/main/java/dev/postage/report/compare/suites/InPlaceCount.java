package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.InPlaceBuild.Attempt;
import dev.postage.report.compare.builds.InPlaceBuild.Runs;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts the tests in the user's own build. A build that fails stays failed, unless the agent has caused that: then it
 * runs again without the agent for those tests, and leaves the outputs of a passing build.
 *
 * @param copy runs the same commit in the private copy
 * @param notes is told why the tests have to be counted in that copy
 */
public record InPlaceCount(Runs own, Verdict verdict, SuiteCounter copy, Consumer<String> notes) {
    /** Each run ends at another module whose tests fail with the agent. The run after these has no agent at all. */
    private static final int MAX_COUNTED_RUNS = 2;

    /** Ends the attempts. */
    public interface Verdict {
        /**
         * Returns if the build has passed.
         *
         * @throws LaunchException if it has failed
         */
        void require() throws LaunchException, InterruptedException;
    }

    /**
     * Returns the counts; empty if the build has passed, but some of its tests need more than the agent.
     *
     * @throws LaunchException if the build fails, or has failed by chance
     */
    public Optional<CountedSuites> count(boolean inShard) throws LaunchException, IOException, InterruptedException {
        Optional<SuiteAgent> agent = copy.agent(/* longTimeouts= */ false, /* skipsFailures= */ false);
        Optional<Attempt> attempt = own.run(agent);
        Optional<BuildResult> counted = attempt.map(Attempt::result);
        Optional<String> uncounted = attempt.map(Attempt::uncounted).orElse(Optional.of("your build did not load it"));
        Optional<BuildResult> plain = Optional.empty();
        for (int runs = 1; attempt.filter(Attempt::suspect).isPresent(); runs++) {
            plain = confirmation(attempt.get());
            if (plain.isPresent()) {
                break;
            }
            if (runs == MAX_COUNTED_RUNS) {
                agent = Optional.empty();
                uncounted = Optional.of("the tests of several modules fail with it");
            }
            attempt = own.run(agent);
            plain = attempt.map(Attempt::result);
            counted = plain.isEmpty()
                    ? counted
                    : Optional.of(counted.orElseThrow().continuedBy(plain.get()));
            uncounted = uncounted.isPresent() ? uncounted : attempt.flatMap(Attempt::uncounted);
        }
        verdict.require();
        if (uncounted.isPresent()) {
            notes.accept("The tests were counted in a copy, which takes a further build. The agent could not count all"
                    + " of them in place, because " + uncounted.get() + ".");
            return Optional.empty();
        }
        return Optional.of(requireSteady(copy.count(counted.orElseThrow(), plain, inShard)));
    }

    /**
     * Runs the failed classes in the copy, without the agent, and returns that run if it settles the build. Another
     * run in place could pass on the files that the first has left behind.
     */
    private Optional<BuildResult> confirmation(Attempt attempt)
            throws LaunchException, IOException, InterruptedException {
        BuildResult result = attempt.result();
        TestOutcomes outcomes = TestOutcomes.of(result);
        if (outcomes.failures().isEmpty()) {
            return Optional.empty();
        }
        BuildResult alone = copy.checkFailed(result, outcomes.failures().keySet());
        TestOutcomes plain = TestOutcomes.of(alone);
        // the copy lacks ignored files, so a test may fail there for another reason
        List<ReportedTest> real = outcomes.failures().keySet().stream()
                .filter(test -> plain.failsLike(test, outcomes))
                .toList();
        // a build that ignores failures only runs again to correct its reports
        boolean settled = attempt.passed() ? real.size() == outcomes.failures().size() : !real.isEmpty();
        return settled ? Optional.of(alone) : Optional.empty();
    }

    /** A test that fails once, and then passes with the agent too, may well have failed without it. */
    private static CountedSuites requireSteady(CountedSuites counted) throws LaunchException {
        for (ReportedTest test : counted.recounted()) {
            if (counted.outcomes().failedByItself(test)) {
                throw LaunchException.notComparable(test.label() + " failed with "
                        + counted.outcomes().failures().get(test)
                        + ", and then passed both with and without the agent. It may have failed without Postage"
                        + " too, so this is no pass. Fix the flaky test, or run the job again");
            }
        }
        return counted;
    }
}
