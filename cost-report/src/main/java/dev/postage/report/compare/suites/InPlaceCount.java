package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.InPlaceBuild.Attempt;
import dev.postage.report.compare.builds.InPlaceBuild.Runs;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Counts the tests in the user's own build. A build that fails stays failed, unless an {@link AgentTrial} proves that
 * the agent has caused that: then it continues with those tests, now without the agent, and with the steps that have
 * not run yet. It counts once, and is not thread-safe.
 */
public final class InPlaceCount {

    /**
     * The most runs that have the agent. Each ends at another module whose tests fail with it. The next run has no
     * agent.
     */
    private static final int MAX_COUNTED_RUNS = 2;

    private static final String PROBABLY_FLAKY =
            ". It did not fail again with the agent, so it is probably flaky. Fix it, or run the job again";

    private final Runs own;
    private final Verdict verdict;
    private final SuiteCounter copy;
    private final Consumer<String> notes;
    private final List<Attempt> attempts = new ArrayList<>();

    /** Why tests lack their counts, starting with the reason to report. Each continues "because". */
    private final List<String> obstacles = new ArrayList<>();

    /** The latest run in which the tests that have failed had no agent. */
    private Optional<BuildResult> plain = Optional.empty();

    private enum State {
        NOT_BUILT,
        /** Tests have failed in the latest run, and all of them had the agent. */
        AGENT_SUSPECTED,
        /** A trial has shown that the tests fail only with the agent. */
        AGENT_AT_FAULT,
        /** The latest run is final, whether or not it has passed. */
        SETTLED
    }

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
     * @param copy runs the same commit in the private copy
     * @param notes is told why the tests have to be counted in that copy
     */
    public InPlaceCount(Runs own, Verdict verdict, SuiteCounter copy, Consumer<String> notes) {
        this.own = own;
        this.verdict = verdict;
        this.copy = copy;
        this.notes = notes;
    }

    /**
     * Returns the counts; empty if the build has passed, but some of its tests need more than the agent.
     *
     * @throws LaunchException if the build fails
     */
    public Optional<CountedSuites> count(boolean inShard) throws LaunchException, IOException, InterruptedException {
        State state = State.NOT_BUILT;
        while (state != State.SETTLED) {
            state = advance(state);
        }
        verdict.require("");
        if (!obstacles.isEmpty()) {
            notes.accept("The tests were counted in a copy, which takes a further build. The agent could not count all"
                    + " of them in place, because " + obstacles.getFirst() + ".");
            return Optional.empty();
        }
        return Optional.of(copy.count(joinedRuns(), plain, inShard));
    }

    private State advance(State state) throws LaunchException, IOException, InterruptedException {
        return switch (state) {
            case NOT_BUILT -> build();
            case AGENT_SUSPECTED -> tryAgent();
            case AGENT_AT_FAULT -> buildAgain();
            case SETTLED -> state;
        };
    }

    private State build() throws LaunchException, IOException, InterruptedException {
        Optional<Attempt> first = own.run(agent());
        if (first.isEmpty()) {
            obstacles.add("your build did not load it");
            return State.SETTLED;
        }
        return after(first.get());
    }

    private State tryAgent() throws LaunchException, IOException, InterruptedException {
        AgentTrial trial = new AgentTrial(copy, attempts.getLast());
        AgentTrial.Cause cause = trial.run();
        if (cause == AgentTrial.Cause.AGENT) {
            return State.AGENT_AT_FAULT;
        }
        if (cause == AgentTrial.Cause.FLAKY) {
            verdict.require(PROBABLY_FLAKY);
        }
        plain = trial.plain();
        return State.SETTLED;
    }

    private State buildAgain() throws LaunchException, IOException, InterruptedException {
        boolean counts = attempts.size() < MAX_COUNTED_RUNS;
        if (!counts) {
            obstacles.addFirst("the tests of several modules fail with it");
        }
        Attempt attempt = own.run(counts ? agent() : Optional.empty()).orElseThrow();
        plain = Optional.of(attempt.result());
        return after(attempt);
    }

    private State after(Attempt attempt) {
        attempts.add(attempt);
        attempt.uncounted().ifPresent(obstacles::add);
        return attempt.suspect() ? State.AGENT_SUSPECTED : State.SETTLED;
    }

    private Optional<SuiteAgent> agent() {
        return copy.agent(/* longTimeouts= */ false, /* skipsFailures= */ false);
    }

    private BuildResult joinedRuns() throws IOException {
        BuildResult joined = attempts.getFirst().result();
        for (Attempt later : attempts.subList(1, attempts.size())) {
            joined = joined.continuedBy(later.result());
        }
        return joined;
    }
}
