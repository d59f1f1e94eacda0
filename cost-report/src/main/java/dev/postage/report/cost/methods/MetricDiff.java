package dev.postage.report.cost.methods;

/**
 * One metric of a method on both sides of a change. The mean of a side without calls is infinite or not a number.
 *
 * @param before the total of all its calls on the earlier side
 * @param after the same on the later side
 */
public record MetricDiff(long before, long callsBefore, long after, long callsAfter) {
    public double meanBefore() {
        return (double) before / callsBefore;
    }

    public double meanAfter() {
        return (double) after / callsAfter;
    }

    /** The growth of the total. */
    public long added() {
        return after - before;
    }

    /** The growth of the mean. */
    public double addedPerCall() {
        return meanAfter() - meanBefore();
    }

    /** What all later calls have added, beyond what the same number of calls cost before. */
    public double addedAtSameCalls() {
        double callFactor = callsBefore == 0 ? 1 : (double) callsAfter / callsBefore;
        return after - callFactor * before;
    }

    /** The number of calls that both sides made. */
    public long commonCalls() {
        return Math.min(callsBefore, callsAfter);
    }

    /** Whether a call costs more than {@code factor} times as much as before; false if either side made none. */
    public boolean exceeds(double factor) {
        return callsAfter > 0 && (double) after * callsBefore > factor * before * callsAfter;
    }

    /** What reverting the change would do. */
    public MetricDiff reversed() {
        return new MetricDiff(after, callsAfter, before, callsBefore);
    }

    /** The same calls, with each side's mean rounded down to a whole number. */
    public MetricDiff roundedDown() {
        long eachBefore = (long) meanBefore();
        long eachAfter = (long) meanAfter();
        return new MetricDiff(eachBefore * callsBefore, callsBefore, eachAfter * callsAfter, callsAfter);
    }
}
