package dev.postage.report.measure;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes a whole measurement several times.
 *
 * @param times at least 1
 */
record Repeated(RunStrategy measurement, int times) implements RunStrategy {

    @Override
    public Step next(List<Run> made) throws RunException {
        List<RunSet> measurements = new ArrayList<>();
        int used = 0;
        for (int i = 0; i < times; i++) {
            Step step = measurement.next(made.subList(used, made.size()));
            if (!(step instanceof Done done)) {
                return step;
            }
            measurements.addAll(done.measurements());
            used += done.runsUsed();
        }
        RunSet.requireAlike(measurements);
        return new Done(measurements, used);
    }

    @Override
    public List<Next> following(List<Run> made) throws RunException {
        List<Run> current = made;
        for (int i = 1; i < times && measurement.next(current) instanceof Done done; i++) {
            current = current.subList(done.runsUsed(), current.size());
        }
        return measurement.following(current);
    }

    @Override
    public int expectedRuns() {
        return times * measurement.expectedRuns();
    }
}
