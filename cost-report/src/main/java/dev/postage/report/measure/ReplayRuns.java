package dev.postage.report.measure;

import dev.postage.report.document.text.Numbers;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Replay;
import dev.postage.report.launch.ScenarioPlan;
import java.util.List;
import java.util.Optional;

/** Fits the runs of a replay to its file. */
final class ReplayRuns {
    /** A file with more messages may take minutes, so a short run first shows how long. */
    private static final int LARGE = 10_000;

    private static final long TRIAL = 1_000;

    /** A check makes a run of one pass and one of two, and often another of two for the source lines. */
    private static final int PASSES = 5;

    private static final long INSTRUCTIONS_PER_SECOND = 100_000_000;

    /** What the agent needs to read its counters after a message, in instructions. */
    private static final long READING = 5_000;

    private ReplayRuns() {}

    /**
     * The series with N raised to whole passes, so that every message is both warmed up and judged. That of any other
     * scenario stays as it is.
     *
     * @throws LaunchException if the messages cannot be read, or the short run fails
     */
    static RunSeries chosen(RunSeries series, NotifyingRunner runs) throws LaunchException, InterruptedException {
        long messages = messagesOf(runs.plan());
        if (messages > LARGE) {
            long effort = RunBudget.effort(runs.trial(TRIAL).measured().total()) / TRIAL + READING;
            long seconds = Math.ceilDiv(PASSES * messages * effort, 10 * INSTRUCTIONS_PER_SECOND) * 10;
            runs.listener()
                    .warning("replaying " + Numbers.whole(messages) + " messages takes about " + Numbers.whole(seconds)
                            + " s. To be quicker, replay a part, such as the first 5,000 lines");
        }
        if (messages == 1) {
            return series;
        }
        long length = length(series.deliveries().get(series.deliveries().size() - 2), runs.plan());
        return series.at(List.of(1L, length, 2 * length), false);
    }

    /** The least N from the requested one up that is a whole number of passes. */
    static long length(long requested, ScenarioPlan plan) throws LaunchException {
        long messages = messagesOf(plan);
        return Math.ceilDiv(requested, messages) * messages;
    }

    /** How many messages one pass has; 1 for any other scenario. */
    private static long messagesOf(ScenarioPlan plan) throws LaunchException {
        Optional<Replay> replay = Replay.of(plan.program());
        return replay.isPresent()
                ? replay.get().messages(plan.program().directory()).size()
                : 1;
    }
}
