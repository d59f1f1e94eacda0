package dev.postage.report.measure;

import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Makes each run once.
 *
 * @param proving whether a run of 3N follows those of N and 2N, to show whether the cost is linear
 */
record EachOnce(Deliveries deliveries, boolean proving) implements RunStrategy {

    @Override
    public Step next(List<Run> made) throws RunException {
        int index = made.size();
        if (index >= expectedRuns()) {
            List<Run> runs = made.subList(0, expectedRuns());
            return new Done(proving ? RunSet.proving(runs) : RunSet.of(runs), runs.size());
        }
        return run(index);
    }

    private Next run(int index) {
        return index < deliveries.counts().size()
                ? deliveries.run(deliveries.counts().get(index), index)
                : deliveries.run(2 * deliveries.largest() - deliveries.secondLargest(), index);
    }

    @Override
    public List<Next> following(List<Run> made) {
        return IntStream.range(made.size() + 1, expectedRuns())
                .mapToObj(this::run)
                .toList();
    }

    @Override
    public int expectedRuns() {
        return deliveries.counts().size() + (proving ? 1 : 0);
    }
}
