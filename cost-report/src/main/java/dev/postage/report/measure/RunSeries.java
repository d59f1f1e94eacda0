package dev.postage.report.measure;

import dev.postage.report.cost.MetricId;
import java.util.List;

/**
 * Describes the runs that measure a scenario. The engine adds runs if the JVMs disagree.
 *
 * @param lengths how many messages the runs handle
 * @param prove whether a further run checks that the cost is linear
 * @param measurements how often all runs are made, at least 1
 * @param confirmed whether the result must not rest on one JVM, or on one measurement of varying numbers, as for a
 *     baseline
 * @param retained whether JVMs are added if the runs do not yield retained memory, even if no verdict depends on it
 * @param compiled whether the compiled code is measured, even if no verdict depends on it
 * @param lines when the cost is also measured by source line
 */
public record RunSeries(
        Deliveries lengths,
        boolean prove,
        int measurements,
        boolean confirmed,
        boolean retained,
        boolean compiled,
        LineRun lines) {

    public RunSeries {
        if (lengths.counts().size() < 2 || measurements < 1) {
            throw new IllegalArgumentException(measurements + " measurements with runs of " + lengths.counts()
                    + " deliveries: a series needs at least one measurement of two runs");
        }
    }

    /** A series in which each run has a JVM of its own. */
    public RunSeries(List<Long> deliveries, boolean prove, int measurements) {
        this(new Deliveries(deliveries, false), prove, measurements, false, false, false, LineRun.NEVER);
    }

    /**
     * The quickest series for a program with a delivery point: one run, and more only if its segments disagree.
     *
     * @param messages a power of ten from 10 up, because the agent reads its counters after those deliveries
     */
    public static RunSeries inOneJvm(long messages) {
        Deliveries lengths = new Deliveries(List.of(1L, messages, 2 * messages), true);
        return new RunSeries(lengths, false, 1, false, false, false, LineRun.NEVER);
    }

    /** The number of messages in each run, ascending. */
    public List<Long> deliveries() {
        return lengths.counts();
    }

    /** Whether the smaller runs are read from the beginning of the largest. */
    public boolean oneJvm() {
        return lengths.oneJvm();
    }

    /** The same series with enough JVMs to show whether their counts agree, and how far apart they are if not. */
    public RunSeries withConfirmation() {
        return new RunSeries(lengths, prove, measurements, true, retained, compiled, lines);
    }

    /** The same series with the JVM that measures the compiled code. */
    public RunSeries withCompiledCode() {
        return new RunSeries(lengths, prove, measurements, confirmed, retained, true, lines);
    }

    /** The same series with the JVMs that it takes to measure these metrics. */
    public RunSeries measuring(List<MetricId> metrics) {
        boolean asked = metrics.stream().anyMatch(metric -> metric.type().isRetained());
        return new RunSeries(lengths, prove, measurements, confirmed, retained || asked, compiled, lines);
    }

    /**
     * A copy of this series with runs of other sizes. A single JVM is only enough for sizes after which the agent reads
     * its counters.
     */
    RunSeries at(List<Long> others, boolean oneJvm) {
        boolean marked = others.get(others.size() - 2).toString().matches("10+");
        return new RunSeries(
                new Deliveries(others, oneJvm && marked), prove, measurements, confirmed, retained, compiled, lines);
    }

    /** The same series with another rule for measuring by source line. */
    public RunSeries withLines(LineRun when) {
        return new RunSeries(lengths, prove, measurements, confirmed, retained, compiled, when);
    }
}
