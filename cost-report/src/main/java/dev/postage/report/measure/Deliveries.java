package dev.postage.report.measure;

import dev.postage.report.measure.runner.ScenarioRunner.Start;
import java.util.List;

/**
 * The sizes of a scenario's runs.
 *
 * @param counts the number of messages in each run, two or more and ascending; 1, N and 2N for the cost of N messages
 * @param oneJvm whether the smaller runs are read from the beginning of the largest, as long as its segments agree
 */
public record Deliveries(List<Long> counts, boolean oneJvm) {

    public Deliveries {
        counts = List.copyOf(counts);
    }

    long largest() {
        return counts.getLast();
    }

    long secondLargest() {
        return counts.get(counts.size() - 2);
    }

    /**
     * A run of a measurement. The two that are subtracted must start with the same classes, so they reuse those of the first
     * run only if there is a separate one before them.
     *
     * @param index its position in the measurement, from 0
     */
    RunStrategy.Next run(long deliveries, int index) {
        Start start = index == 0 || counts.size() == 2 || oneJvm ? Start.FRESH : Start.REUSE;
        return new RunStrategy.Next(deliveries, start, measuresLiveMemory(deliveries));
    }

    /**
     * Whether a run measures the live memory. The collection would change the cold counts, so the first run does not.
     * With only two runs, the second then need not either.
     */
    private boolean measuresLiveMemory(long deliveries) {
        return counts.size() > 2 && deliveries >= secondLargest();
    }
}
