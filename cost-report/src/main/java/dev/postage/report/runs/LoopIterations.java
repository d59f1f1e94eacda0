package dev.postage.report.runs;

/**
 * The work of the selected threads in some iterations of a program's message loop. The agent guesses which loop that is
 * if the program has no delivery point. The guess may be wrong, so these counts are only trusted if they match the
 * difference between two runs.
 *
 * @param count the number of iterations, at least 1
 */
public record LoopIterations(long count, Tally tally) {
    /** Whether a method costs exactly as much per iteration as per message, given its cost for a number of messages. */
    public boolean match(MethodKey method, Counts cost, long messages) {
        Counts own = tally.methods().getOrDefault(method, Counts.ZERO);
        return own.map(value -> value * messages).equals(cost.map(value -> value * count));
    }

    /**
     * Whether every method costs exactly as much per iteration as per message, in the metrics that decide exactness.
     */
    public boolean match(Tally cost, long messages) {
        return tally.scaled(value -> value * messages).agreesWith(cost.scaled(value -> value * count));
    }
}
