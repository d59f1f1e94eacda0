package dev.postage.report.cost;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;

/**
 * Compares segments of a run, method by method. A disturbance hits one segment of one JVM, so if all segments cost the same,
 * another JVM would hardly count anything else. Segments lie between the deliveries after which the agent read its counters.
 */
public final class Segments {
    private final Run run;
    private final long quarter;

    /** The mark that ends the deliveries which this run shares with one of half its size. */
    private final long beforeHalf;

    private final long beforeEnd;

    private Segments(Run run) {
        this.run = run;
        quarter = run.n() / 4;
        beforeHalf = run.n() / 2 - 1;
        beforeEnd = run.n() - 1;
    }

    /**
     * Checks a single JVM against itself: the last three quarters of its run must cost the same.
     *
     * @param run its number of deliveries is divisible by four
     */
    static Exactness exactness(Run run) {
        Segments segments = new Segments(run);
        long quarter = segments.quarter;
        if (!segments.hasMarks(quarter, 2 * quarter, 3 * quarter)) {
            return new Exactness.Once();
        }
        List<Tally> quarters = List.of(
                segments.between(quarter, 2 * quarter),
                segments.between(2 * quarter, 3 * quarter),
                segments.after(3 * quarter));
        Exactness.Comparison comparison =
                new Exactness.Comparison(1, 1, OptionalLong.empty(), OptionalLong.of(run.n()));
        return ExactnessCheck.compare(comparison, quarter, quarters);
    }

    /**
     * Whether the runs of N and 2N make a control run unnecessary. They share their first N - 1 deliveries; if the rest of the
     * larger run repeats those segment by segment, the smaller run has confirmed it too.
     *
     * @param runs two or more, ascending
     * @throws RunException if they do not belong together
     */
    public static boolean confirmEachOther(List<Run> runs) throws RunException {
        Segments smaller = new Segments(runs.get(runs.size() - 2));
        Segments larger = new Segments(runs.getLast());
        return smaller.run.n() % 4 == 0
                && larger.run.n() == 2 * smaller.run.n()
                && smaller.hasSteadyMarks()
                && larger.hasSteadyMarks()
                && larger.secondQuarter().agreesWith(larger.between(3 * larger.quarter, larger.beforeEnd))
                && larger.surplusOfThirdQuarter().agreesWith(smaller.surplusOfThirdQuarter())
                // the last delivery may differ from the others, for example by flushing a partial batch
                && larger.after(larger.beforeEnd).agreesWith(smaller.after(smaller.beforeEnd))
                && OutlierFilter.agreed(RunSet.of(runs));
    }

    private boolean hasSteadyMarks() {
        return run.window().isPresent() && hasMarks(quarter, beforeHalf, 3 * quarter, beforeEnd);
    }

    private boolean hasMarks(long... deliveries) {
        return Arrays.stream(deliveries).allMatch(delivery -> run.beginnings().containsKey(delivery));
    }

    /** The work in the second quarter, without its last delivery, after which there is no mark. */
    private Tally secondQuarter() {
        return between(quarter, beforeHalf);
    }

    /** The two deliveries by which the next segment is longer than {@link #secondQuarter}. */
    private Tally surplusOfThirdQuarter() {
        return between(beforeHalf, 3 * quarter).minus(secondQuarter());
    }

    private Tally between(long from, long to) {
        return run.beginnings().get(to).minus(run.beginnings().get(from));
    }

    private Tally after(long from) {
        return run.measured().minus(run.beginnings().get(from));
    }
}
