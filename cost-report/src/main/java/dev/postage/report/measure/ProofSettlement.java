package dev.postage.report.measure;

import dev.postage.report.launch.LaunchException;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a run of a proof once more where the JVMs of one number of deliveries do not agree, as when one was disturbed on a busy
 * machine: it alone is left out if all others count what the further one does.
 *
 * @param runs of the scenario
 * @param series what was asked for
 */
record ProofSettlement(NotifyingRunner runs, RunSeries series) {

    List<RunSet> of(List<RunSet> measurements) throws LaunchException, RunException, InterruptedException {
        List<RunSet> settled = new ArrayList<>(measurements);
        for (int i = 0; i < measurements.get(0).all().size(); i++) {
            settle(settled, i);
        }
        return settled;
    }

    private void settle(List<RunSet> measurements, int index)
            throws LaunchException, RunException, InterruptedException {
        Run first = measurements.get(0).all().get(index);
        if (differing(measurements, index, first).isEmpty()) {
            return;
        }
        Run further = runs.run(first.n(), series.start(index));
        List<Integer> disturbed = differing(measurements, index, further);
        if (disturbed.size() == 1) {
            RunSet set = measurements.get(disturbed.get(0));
            measurements.set(disturbed.get(0), set.replacing(set.all().get(index), further));
        }
    }

    /** Which measurements have something else at this place than one JVM counted. */
    private static List<Integer> differing(List<RunSet> measurements, int index, Run one) {
        List<Integer> differing = new ArrayList<>();
        for (int i = 0; i < measurements.size(); i++) {
            Run other = measurements.get(i).all().get(index);
            if (!other.measured().methods().equals(one.measured().methods())) {
                differing.add(i);
            }
        }
        return differing;
    }
}
