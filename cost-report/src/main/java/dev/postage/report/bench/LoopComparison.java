package dev.postage.report.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares two loops by pairing their runs in each round.
 *
 * @param loop the loop that is judged
 * @param over the loop that it is compared with
 * @param rounds the number of rounds in which both ran
 * @param time how much more time a message takes, as a fraction: 0.05 is 5 % more
 * @param verdict whether the difference is significant
 */
public record LoopComparison(String loop, String over, int rounds, Interval time, Significance verdict) {

    /** Compares each loop with the previous one, and the last with the first. Each comparison needs two rounds. */
    public static List<LoopComparison> of(List<LoopResult> loops) {
        List<LoopComparison> comparisons = new ArrayList<>();
        for (int i = 1; i < loops.size(); i++) {
            between(loops.get(i), loops.get(i - 1)).ifPresent(comparisons::add);
        }
        if (loops.size() > 2) {
            between(loops.getLast(), loops.getFirst()).ifPresent(comparisons::add);
        }
        return comparisons;
    }

    private static Optional<LoopComparison> between(LoopResult loop, LoopResult over) {
        List<Double> logarithms = new ArrayList<>();
        for (Sample sample : loop.samples()) {
            over.samples().stream()
                    .filter(other -> other.round() == sample.round())
                    .forEach(other -> logarithms.add(Math.log(sample.nsPerMessage() / other.nsPerMessage())));
        }
        if (logarithms.size() < 2) {
            return Optional.empty();
        }
        Interval time = Interval.of(logarithms);
        return Optional.of(
                new LoopComparison(loop.name(), over.name(), logarithms.size(), time, Significance.of(time)));
    }
}
