package dev.postage.report.runs;

/**
 * What the selected threads did in some iterations of the loop that the agent took for the message loop of a program without
 * a delivery point. The agent may have guessed wrong, so this means something only where it matches the difference of
 * two runs.
 *
 * @param count how many iterations, at least 1
 */
public record LoopIterations(long count, Tally tally) {
    /** Whether the method's counts are exactly those of as many messages, given what it costs in so many. */
    public boolean match(MethodKey method, Counts cost, long messages) {
        Counts own = tally.methods().getOrDefault(method, Counts.ZERO);
        return own.map(value -> value * messages).equals(cost.map(value -> value * count));
    }

    /** Whether that holds for every method of a cost, in the metrics that decide exactness. */
    public boolean match(Tally cost, long messages) {
        return tally.scaled(value -> value * messages).agreesWith(cost.scaled(value -> value * count));
    }
}
