package dev.postage.report.measure;

import dev.postage.report.cost.Expectation;
import dev.postage.report.runner.ScenarioRunner.Start;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.ArrayList;
import java.util.List;

/**
 * The runs a scenario is measured by.
 *
 * @param deliveries at which numbers, ascending, at least two: for a steady cost of N messages 1, N and 2N
 * @param prove whether a further run shows if the cost is linear
 * @param measurements how often all runs are made, at least 1
 * @param oneJvm whether the largest run is to say what the smaller ones cost, as long as its parts agree
 * @param confirmed whether a single JVM, or a single measurement of numbers that vary, is too little, as it is for a baseline
 */
public record RunSeries(List<Long> deliveries, boolean prove, int measurements, boolean oneJvm, boolean confirmed) {
    /** The lowest and highest of fewer measurements say little about their spread. */
    private static final int MEASUREMENTS_FOR_SPREAD = 3;

    public RunSeries {
        deliveries = List.copyOf(deliveries);
        if (deliveries.size() < 2 || measurements < 1) {
            throw new IllegalArgumentException(measurements + " measurements with runs of " + deliveries
                    + " deliveries found, expected one or more with at least two runs");
        }
    }

    /** A series that may rest on a single JVM or measurement. */
    public RunSeries(List<Long> deliveries, boolean prove, int measurements, boolean oneJvm) {
        this(deliveries, prove, measurements, oneJvm, false);
    }

    /** A series in which each run has a JVM of its own. */
    public RunSeries(List<Long> deliveries, boolean prove, int measurements) {
        this(deliveries, prove, measurements, false);
    }

    /**
     * The quickest series for programs with a delivery point: one run, and others only where its parts do not agree.
     *
     * @param messages the steady cost is for, a power of ten from 10 up: after so many the agent reads its counters
     */
    public static RunSeries inOneJvm(long messages) {
        return new RunSeries(List.of(1L, messages, 2 * messages), false, 1, true);
    }

    /** The same series with enough JVMs to show whether their counts agree, and how far apart they are if not. */
    public RunSeries withConfirmation() {
        return new RunSeries(deliveries, prove, measurements, oneJvm, true);
    }

    /** How often all runs of a scenario are made. */
    int measurements(Expectation expectation) {
        return confirmed && expectation == Expectation.VARIES && measurements == 1
                ? MEASUREMENTS_FOR_SPREAD
                : measurements;
    }

    /**
     * The numbers of deliveries of one measurement's runs: with a proof one more, as far on as the last two are apart;
     * otherwise those that are run again, should the only measurement have to be exact.
     *
     * @param beginnings whether runs have their first deliveries to compare
     */
    List<Long> numbers(Expectation expectation, boolean beginnings) {
        if (oneJvm) {
            return confirmed ? List.of(largest(), largest()) : List.of(largest());
        }
        List<Long> numbers = new ArrayList<>(deliveries);
        if (prove) {
            numbers.add(largest() + largest() - smaller());
        }
        numbers.addAll(controls(expectation, beginnings));
        return numbers;
    }

    /**
     * The numbers run again. The run of N is held against the first deliveries of that of 2N; where it cannot be, it needs
     * a control of its own. Several measurements control each other, and what may vary needs no control.
     */
    private List<Long> controls(Expectation expectation, boolean beginnings) {
        if (expectation == Expectation.VARIES || measurements > 1 || prove) {
            return List.of();
        }
        boolean held = beginnings && largest() == 2 * smaller() && smaller() > 1;
        return held ? List.of(largest()) : List.of(smaller(), largest());
    }

    /** Whether the next run after these only controls them. */
    boolean controls(List<Run> made) {
        return !oneJvm && !prove && made.size() == deliveries.size();
    }

    /** Whether further runs may settle what these leave open: a proof and repeats say what they find. */
    boolean settles(Expectation expectation) {
        return expectation != Expectation.VARIES && measurements == 1 && !prove;
    }

    private long largest() {
        return deliveries.get(deliveries.size() - 1);
    }

    private long smaller() {
        return deliveries.get(deliveries.size() - 2);
    }

    /**
     * What a run of one measurement begins with. Runs that are subtracted begin alike, so that of two all weave anew.
     *
     * @param index of the run, from 0
     */
    Start start(int index) {
        return index == 0 || deliveries.size() == 2 || oneJvm ? Start.FRESH : Start.REUSE;
    }

    /**
     * Puts the runs of one measurement together.
     *
     * @param runs as many as {@link #numbers} are, in their order
     * @throws RunException if they do not belong together
     */
    RunSet set(List<Run> runs) throws RunException {
        if (oneJvm) {
            RunSet first = RunSet.within(runs.get(0), deliveries);
            return confirmed ? first.with(runs.get(1)) : first;
        }
        if (prove) {
            return RunSet.proving(runs);
        }
        int own = deliveries.size();
        return RunSet.controlled(runs.subList(0, own), runs.subList(own, runs.size()));
    }

    /** How many runs there are for one scenario. */
    int runs(Expectation expectation, boolean beginnings) {
        return numbers(expectation, beginnings).size() * measurements(expectation);
    }
}
