package dev.postage.report.verdict;

import dev.postage.report.baseline.Recorded;
import dev.postage.report.cost.Cost;

/**
 * Picks the messages over which a cost is compared with its baseline. JVMs that agree give the cost of the second half of their
 * run, and JVMs that differ give that of the middle half. Whether they agree can depend on the machine, so comparing one window
 * with the other would report a change that the program never made.
 */
final class MatchingWindow {
    private MatchingWindow() {}

    static Cost of(Cost cost, Recorded baseline) {
        return cost.stability()
                .otherWindow()
                .filter(other ->
                        other.figures().messages() == baseline.figures().messages())
                .filter(other -> moved(cost, baseline) && isRecordedOver(other, cost, baseline))
                .map(other -> other.withLines(cost.lines()))
                .orElse(cost);
    }

    private static boolean moved(Cost cost, Recorded baseline) {
        return new BaselineDiff(baseline, cost)
                .movement().all().stream().anyMatch(metric -> !metric.type().isBuiltIn());
    }

    /**
     * Whether the baseline was recorded over the other window. A baseline does not name its window, but it only has a
     * spread if its JVMs differed.
     */
    private static boolean isRecordedOver(Cost other, Cost cost, Recorded baseline) {
        boolean differed = baseline.spread().jvms() > 1 && !baseline.declaredToVary();
        if (other.exactness().comparison().middle().isPresent()) {
            return differed;
        }
        // earlier releases also wrote no spread if the JVMs differed only outside the middle half
        return !differed && distance(other, baseline) < distance(cost, baseline);
    }

    private static long distance(Cost cost, Recorded baseline) {
        return Math.abs(cost.figures().steady().instructions()
                - baseline.figures().steady().instructions());
    }
}
