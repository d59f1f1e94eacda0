package dev.postage.report.measure;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.List;

/**
 * Makes only the largest run, and reads the smaller ones from its beginning. This needs a delivery point.
 *
 * @param confirmed whether a second JVM repeats the run, as a baseline requires
 */
record SingleJvm(Deliveries deliveries, boolean confirmed) implements RunStrategy {

    @Override
    public Step next(List<Run> made) throws RunException {
        if (made.size() < expectedRuns()) {
            return deliveries.run(deliveries.largest(), made.size());
        }
        RunSet first = RunSet.within(made.get(0), deliveries.counts());
        return new Done(confirmed ? first.with(made.get(1)) : first, expectedRuns());
    }

    @Override
    public int expectedRuns() {
        return confirmed ? 2 : 1;
    }
}
