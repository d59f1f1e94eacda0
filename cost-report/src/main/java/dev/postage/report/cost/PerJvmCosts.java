package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Middle;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The steady cost according to each JVM on its own, taken from the middle half of its run. If there is no delivery
 * point, or the last messages cost much more or less than the others, a smaller run is subtracted instead.
 *
 * @param tallies one for each JVM, or for each pair of runs
 * @param middle whether they come from the middle half
 */
record PerJvmCosts(List<Tally> tallies, boolean middle) {

    static PerJvmCosts of(List<RunSet> measurements) {
        long messages = measurements.getFirst().messages();
        List<Run> largest =
                measurements.stream().flatMap(runs -> runs.largest().stream()).toList();
        List<Tally> middles = largest.stream()
                .flatMap(run -> run.middle().stream())
                .filter(middle -> middle.messages() == messages && middle.runContinues())
                .map(Middle::tally)
                .toList();
        return middles.size() == largest.size() ? new PerJvmCosts(middles, true) : ofSecondHalves(measurements);
    }

    /** Each of the largest runs minus a smaller one. */
    static PerJvmCosts ofSecondHalves(List<RunSet> measurements) {
        return new PerJvmCosts(
                measurements.stream().flatMap(PerJvmCosts::differences).toList(), false);
    }

    /** The cost of the middle of each smaller run, scaled to the number of messages in the steady cost. */
    static List<Counts> ofSmallerRuns(List<RunSet> measurements) {
        long messages = measurements.getFirst().messages();
        return measurements.stream()
                .flatMap(runs -> runs.repeated(runs.lower()).stream())
                .flatMap(run -> run.middle().stream())
                .map(middle -> scaled(middle.tally().total(), messages, middle.messages()))
                .toList();
    }

    private static Counts scaled(Counts counts, long messages, long measured) {
        return counts.map(value -> Math.multiplyExact(value, messages) / measured);
    }

    private static Stream<Tally> differences(RunSet runs) {
        List<Run> larger = runs.largest();
        List<Run> smaller = runs.repeated(runs.lower());
        List<Tally> differences = new ArrayList<>();
        for (int i = 0; i < larger.size(); i++) {
            Tally smallerRun = smaller.get(Math.min(i, smaller.size() - 1)).measured();
            Tally firstHalf = larger.get(i).beginnings().get(runs.lower().n());
            differences.add(
                    larger.get(i).measured().minus(runs.oneJvm() && firstHalf != null ? firstHalf : smallerRun));
        }
        return differences.stream();
    }
}
