package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.RunSet;
import java.util.Optional;

/**
 * What two equally long windows of one run of 2N messages cost. They differ when something happens only once, or from some
 * message on: a list grows, or an ID outgrows the cache of {@code Long.valueOf}.
 *
 * @param middle the total of messages N/2 + 1 to 3N/2
 * @param secondHalf the total of messages N + 1 to 2N
 */
public record Windows(Counts middle, Counts secondHalf) {
    /** Empty if they cost the same, or if the steady cost is the difference of separate runs. */
    static Optional<Windows> ifDifferent(RunSet runs) {
        return runs.upper()
                .middle()
                .filter(middle -> runs.oneJvm() && middle.messages() == runs.messages())
                .map(middle -> new Windows(
                        middle.tally().total().exactPart(),
                        runs.steady().total().exactPart()))
                .filter(windows -> !windows.middle().equals(windows.secondHalf()));
    }
}
