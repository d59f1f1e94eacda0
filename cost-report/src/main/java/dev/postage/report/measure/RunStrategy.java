package dev.postage.report.measure;

import dev.postage.report.measure.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.List;

/** Decides, from the runs of a scenario that have been made so far, what to run next. Implementations are immutable. */
public interface RunStrategy {

    /**
     * The next step.
     *
     * @param made the runs that this strategy has asked for, in order; runs that others asked for afterwards may follow
     * @throws RunException if the runs do not belong together, for example because their conditions differ
     */
    Step next(List<Run> made) throws RunException;

    /**
     * The runs that will follow the {@linkplain #next next} one, as far as is known. Their JVMs can be started ahead of time.
     *
     * @throws RunException as {@link #next}
     */
    default List<Next> following(List<Run> made) throws RunException {
        return List.of();
    }

    /** How many runs to announce in a progress display. Retries add to them, and a control run may be skipped. */
    int expectedRuns();

    /** Either another run or the result. */
    sealed interface Step {}

    /**
     * Start another JVM, which handles this many deliveries.
     *
     * @param liveMemory whether it measures what the program keeps alive
     */
    record Next(long deliveries, Start start, boolean liveMemory) implements Step {}

    /**
     * No more runs are needed.
     *
     * @param measurements one or more
     * @param runsUsed how many runs the strategy has asked for
     */
    record Done(List<RunSet> measurements, int runsUsed) implements Step {

        Done(RunSet measurement, int runsUsed) {
            this(List.of(measurement), runsUsed);
        }
    }
}
