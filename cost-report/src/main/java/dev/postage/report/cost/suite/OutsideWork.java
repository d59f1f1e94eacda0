package dev.postage.report.cost.suite;

import dev.postage.report.runs.Counts;
import java.util.function.LongUnaryOperator;

/**
 * What the JVMs of a suite did besides the own cost of its rows, as totals of the standard metrics.
 *
 * @param runs how often tests and requests ran, at least 0
 * @param jvms at least 1
 * @param startup one-time work, set-up methods, the test framework, and threads that run none of the project's code
 * @param remainder the work of the other threads that run the project's code, such as a consumer that has no row
 * @param doubtful the part of the remainder that may be due to timers or class loading; a baseline does not keep it
 */
public record OutsideWork(long runs, long jvms, Counts startup, Counts remainder, Counts doubtful) {
    /** Adds other JVMs. */
    public OutsideWork plus(OutsideWork other) {
        return new OutsideWork(
                runs + other.runs,
                jvms + other.jvms,
                startup.plus(other.startup),
                remainder.plus(other.remainder),
                doubtful.plus(other.doubtful));
    }

    /** The higher of each number. */
    public OutsideWork max(OutsideWork other) {
        return new OutsideWork(
                Math.max(runs, other.runs),
                Math.max(jvms, other.jvms),
                startup.combine(other.startup, Math::max),
                remainder.combine(other.remainder, Math::max),
                doubtful.combine(other.doubtful, Math::max));
    }

    /**
     * The most to expect of the same code in the JVMs of another run.
     *
     * @param byRuns whether to allow for its further tests and requests too
     */
    public OutsideWork scaledTo(OutsideWork other, boolean byRuns) {
        double moreRuns = byRuns ? (double) other.runs / Math.max(1, runs) : 1;
        double factor = Math.max(1, Math.max(moreRuns, (double) other.jvms / jvms));
        LongUnaryOperator scale = total -> Math.round(factor * total);
        return new OutsideWork(other.runs, other.jvms, startup.map(scale), remainder.map(scale), doubtful.map(scale));
    }
}
