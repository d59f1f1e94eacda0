package dev.postage.report.cli.bench;

import java.util.List;

/**
 * Loops that were compared.
 *
 * @param name of the scenario
 * @param queue its kind of queue
 * @param bodyBytes size of each message's body
 * @param limit what held back the first loop
 * @param comparisons of the loops
 * @param loops the one with nothing above the client first
 */
public record ScenarioResult(
        String name, String queue, int bodyBytes, Limit limit, List<Comparison> comparisons, List<LoopResult> loops) {

    public ScenarioResult {
        comparisons = List.copyOf(comparisons);
        loops = List.copyOf(loops);
    }

    /** The part of the messages that were published while the first loop consumed, 0 to 1; the others waited before it began. */
    public double publishedBeside() {
        return Figures.median(
                loops.get(0).samples(), sample -> (double) sample.fedMessages() / (sample.messages() + 1));
    }
}
