package dev.postage.report.runs;

import static dev.postage.report.runs.NoiseThresholds.START_AND_END_DIVISOR;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cost of the middle half of a run's deliveries, which neither start-up nor the end of the input affects.
 *
 * @param messages how many deliveries it covers, at least 1
 * @param tally the work of the selected threads during those deliveries
 * @param end the work of those threads from then until the end of the last delivery
 * @param endMessages how many deliveries {@code end} covers, at least 1
 * @param after their work from the end of the last delivery until the JVM exited
 * @param others the recurring work of other threads, by {@linkplain ThreadFilter#pool pool}. Only work that occurs in
 *     both halves of the middle is included, and the JVM's own threads are left out
 */
public record Middle(
        long messages, Tally tally, Counts end, long endMessages, Counts after, SortedMap<String, Counts> others) {
    public Middle {
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
    }

    /**
     * Whether the last messages cost the same as those in the middle, within 10 % to allow for the end of the run. If
     * not, the two parts handled different kinds of message.
     */
    public boolean runContinues() {
        double inMiddle = (double) tally.total().instructions() / messages;
        double atEnd = (double) end.instructions() / endMessages;
        return Math.abs(atEnd - inMiddle) <= inMiddle / START_AND_END_DIVISOR;
    }
}
