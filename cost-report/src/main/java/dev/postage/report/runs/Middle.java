package dev.postage.report.runs;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The cost of the middle half of a run's deliveries, which neither start-up nor the end of the input affects.
 *
 * @param messages how many deliveries it holds, at least 1
 * @param tally what the selected threads did meanwhile
 * @param end what they did afterwards, until the last delivery had ended
 * @param endMessages how many deliveries that were, at least 1
 * @param after what they did when the last delivery had ended, until the JVM did
 * @param others what other threads did in each half of that time at least, together, by {@linkplain ThreadFilter#pool pool}:
 *     what one did only once is not in it. Without the JVM's own threads
 */
public record Middle(
        long messages, Tally tally, Counts end, long endMessages, Counts after, SortedMap<String, Counts> others) {
    private static final int TENTH = 10;

    public Middle {
        others = Collections.unmodifiableSortedMap(new TreeMap<>(others));
    }

    /**
     * Whether messages cost at the end what they cost here, but for what an end brings along: a tenth at most. Otherwise it is
     * the messages that are others.
     */
    public boolean goesOn() {
        double here = (double) tally.total().instructions() / messages;
        double there = (double) end.instructions() / endMessages;
        return Math.abs(there - here) <= here / TENTH;
    }
}
