package dev.postage.report.bench;

import java.util.List;

/**
 * Loops that were compared.
 *
 * @param queue its kind of queue
 * @param bodyBytes size of each message's body
 * @param limit the bottleneck of the first loop
 * @param comparisons how the loops differ
 * @param loops starting with the loop that uses the bare client library
 */
public record ScenarioThroughput(
        String name,
        String queue,
        int bodyBytes,
        Bottleneck limit,
        List<LoopComparison> comparisons,
        List<LoopResult> loops) {

    public ScenarioThroughput {
        comparisons = List.copyOf(comparisons);
        loops = List.copyOf(loops);
    }

    /** The fraction of the messages that were published while the first loop ran, 0 to 1. The rest were queued beforehand. */
    public double publishedDuringRun() {
        return SampleStatistics.median(
                loops.getFirst().samples(),
                sample -> (double) sample.feeding().fedMessages()
                        / (sample.consumer().messages() + 1));
    }
}
