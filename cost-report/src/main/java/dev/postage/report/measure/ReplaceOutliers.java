package dev.postage.report.measure;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Repeats a run once if several measurements disagree about it, as happens on a busy machine. If all measurements but one agree
 * with the new run, it replaces the outlier.
 *
 * @param measurements yields measurements with runs of the same sizes
 */
record ReplaceOutliers(RunStrategy measurements, Deliveries deliveries) implements RunStrategy {

    @Override
    public Step next(List<Run> made) throws RunException {
        Step step = measurements.next(made);
        if (!(step instanceof Done done)) {
            return step;
        }
        List<RunSet> sets = new ArrayList<>(done.measurements());
        int used = done.runsUsed();
        for (int index = 0; index < sets.getFirst().all().size(); index++) {
            Run first = sets.getFirst().all().get(index);
            if (!differing(sets, index, first).isEmpty()) {
                if (used == made.size()) {
                    return deliveries.run(first.n(), index);
                }
                replaceOutlier(sets, index, made.get(used++));
            }
        }
        return new Done(sets, used);
    }

    @Override
    public List<Next> following(List<Run> made) throws RunException {
        return measurements.following(made);
    }

    @Override
    public int expectedRuns() {
        return measurements.expectedRuns();
    }

    private static void replaceOutlier(List<RunSet> sets, int index, Run retry) throws RunException {
        List<Integer> outliers = differing(sets, index, retry);
        if (outliers.size() == 1) {
            RunSet set = sets.get(outliers.getFirst());
            sets.set(outliers.getFirst(), set.replacing(set.all().get(index), retry));
        }
    }

    /** The positions of the measurements whose run at this index counted something other than the given run. */
    private static List<Integer> differing(List<RunSet> sets, int index, Run run) {
        return IntStream.range(0, sets.size())
                .filter(i -> !sets.get(i).all().get(index).measured().agreesWith(run.measured()))
                .boxed()
                .toList();
    }
}
