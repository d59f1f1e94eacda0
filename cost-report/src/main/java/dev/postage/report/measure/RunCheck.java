package dev.postage.report.measure;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Run;
import java.util.List;

/** Looks at a measurement before its first run and after each one, and may end it early. */
@FunctionalInterface
interface RunCheck {
    RunCheck NONE = (_, _) -> {};

    /**
     * Checks the runs so far.
     *
     * @throws LaunchException to end the measurement, which then has a failed result
     */
    void check(List<Run> made, Trial trial) throws LaunchException, InterruptedException;

    /** Makes a run that is not part of the measurement. */
    @FunctionalInterface
    interface Trial {
        Run run(long deliveries) throws LaunchException, InterruptedException;
    }
}
