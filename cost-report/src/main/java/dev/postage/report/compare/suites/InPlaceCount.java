package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.InPlaceBuild.Attempt;
import dev.postage.report.compare.builds.InPlaceBuild.Runs;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts the tests in the user's own build. A build that fails stays failed, unless an {@link AgentTrial} proves that
 * the agent has caused that: then it runs again without the agent for those tests, and leaves the outputs of a passing
 * build.
 *
 * @param copy runs the same commit in the private copy
 * @param notes is told why the tests have to be counted in that copy
 */
public record InPlaceCount(Runs own, Verdict verdict, SuiteCounter copy, Consumer<String> notes) {
    /** Each run ends at another module whose tests fail with the agent. The run after these has no agent at all. */
    private static final int MAX_COUNTED_RUNS = 2;

    private static final String BY_CHANCE =
            ". It did not fail again with the agent, so it is probably flaky. Fix it, or run the job again";

    /** Ends the attempts. */
    public interface Verdict {
        /**
         * Returns if the build has passed.
         *
         * @param remark continues the sentence about a failure; may be empty
         * @throws LaunchException if it has failed
         */
        void require(String remark) throws LaunchException, InterruptedException;
    }

    /**
     * Returns the counts; empty if the build has passed, but some of its tests need more than the agent.
     *
     * @throws LaunchException if the build fails
     */
    public Optional<CountedSuites> count(boolean inShard) throws LaunchException, IOException, InterruptedException {
        Optional<SuiteAgent> agent = copy.agent(/* longTimeouts= */ false, /* skipsFailures= */ false);
        Optional<Attempt> first = own.run(agent);
        if (first.isEmpty()) {
            return leaveToCopy("your build did not load it");
        }
        Attempt attempt = first.get();
        BuildResult counted = attempt.result();
        Optional<String> uncounted = attempt.uncounted();
        Optional<BuildResult> plain = Optional.empty();
        for (int runs = 1; attempt.suspect(); runs++) {
            AgentTrial trial = new AgentTrial(copy, attempt);
            AgentTrial.Cause cause = trial.run();
            if (cause != AgentTrial.Cause.AGENT) {
                verdict.require(cause == AgentTrial.Cause.CHANCE ? BY_CHANCE : "");
                plain = trial.plain();
                break;
            }
            if (runs == MAX_COUNTED_RUNS) {
                agent = Optional.empty();
                uncounted = Optional.of("the tests of several modules fail with it");
            }
            attempt = own.run(agent).orElseThrow();
            plain = Optional.of(attempt.result());
            counted = counted.continuedBy(attempt.result());
            uncounted = uncounted.or(attempt::uncounted);
        }
        if (uncounted.isPresent()) {
            return leaveToCopy(uncounted.get());
        }
        verdict.require("");
        return Optional.of(copy.count(counted, plain, inShard));
    }

    private Optional<CountedSuites> leaveToCopy(String reason) throws LaunchException, InterruptedException {
        verdict.require("");
        notes.accept("The tests were counted in a copy, which takes a further build. The agent could not count all"
                + " of them in place, because " + reason + ".");
        return Optional.empty();
    }
}
