package dev.postage.report.bench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A scenario whose run length has been fixed by trial runs.
 *
 * @param scenario the loops to compare
 * @param messages in each run
 * @param head how many messages are in the queue before the consumer starts
 * @param runSeconds how long a run takes, including filling the queue
 */
record CalibratedScenario(Capabilities.Scenario scenario, long messages, long head, double runSeconds) {
    /** Of connecting, declaring, and beginning. */
    private static final double OVERHEAD_SECONDS = 0.5;

    /** A feeder that needs longer for its head start, in times of a run, is too slow and is to show as such. */
    private static final int LONGEST_HEAD = 2;

    /**
     * Sets the runs. All messages wait in the queue before the consumer begins, where broker and feeder manage that: on a
     * machine with few processors a feeder at work is what disturbs a run most.
     *
     * @param effort says how long a run is to be
     * @param consumedPerSecond by the fastest loop
     * @param fedPerSecond by the feeder alone
     * @param mostBacklog messages the broker can keep
     */
    static CalibratedScenario of(
            Capabilities.Scenario scenario,
            BenchSettings effort,
            double consumedPerSecond,
            double fedPerSecond,
            long mostBacklog) {
        long messages = effort.messages(consumedPerSecond);
        long quickly = Math.round(fedPerSecond * effort.runSeconds() * LONGEST_HEAD);
        long head = Math.min(Math.min(messages, quickly), mostBacklog);
        double seconds = messages / Math.min(consumedPerSecond, fedPerSecond) + messages / consumedPerSecond;
        return new CalibratedScenario(scenario, messages, head, seconds + OVERHEAD_SECONDS);
    }

    /** The loops in the order of a round, counted from 1: each begins as often as the others. */
    List<String> order(int round) {
        List<String> loops = new ArrayList<>(scenario.loops());
        Collections.rotate(loops, 1 - round);
        return loops;
    }

    double roundSeconds() {
        return runSeconds * scenario.loops().size();
    }
}
