package dev.postage.report.measure;

import dev.postage.report.cost.Proportionality;
import dev.postage.report.cost.Segments;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Makes each run once, and then repeats those that no other JVM has confirmed. With a delivery point, the first half of the
 * run of 2N confirms the run of N, and its second half needs no control either if it costs what the first did. Without one, three runs
 * confirm each other if their counts are proportional.
 */
record WithControls(Deliveries deliveries, boolean hasDeliveryPoint) implements RunStrategy {

    @Override
    public Step next(List<Run> made) throws RunException {
        int own = deliveries.counts().size();
        int index = made.size();
        if (index < own) {
            return deliveries.run(deliveries.counts().get(index), index);
        }
        List<Run> runs = made.subList(0, own);
        List<Long> controls = Segments.confirmEachOther(runs) || Proportionality.holds(runs) ? List.of() : controls();
        int all = own + controls.size();
        return index < all
                ? deliveries.run(controls.get(index - own), index)
                : new Done(RunSet.controlled(runs, made.subList(own, all)), all);
    }

    @Override
    public List<Next> following(List<Run> made) {
        List<Long> sizes = new ArrayList<>(deliveries.counts());
        // a JVM that starts early for a control which turns out to be unnecessary would cost as much as its run
        if (made.size() >= sizes.size()) {
            sizes.addAll(controls());
        }
        return IntStream.range(made.size() + 1, sizes.size())
                .mapToObj(index -> deliveries.run(sizes.get(index), index))
                .toList();
    }

    @Override
    public int expectedRuns() {
        return deliveries.counts().size() + controls().size();
    }

    private List<Long> controls() {
        long smaller = deliveries.secondLargest();
        long largest = deliveries.largest();
        boolean smallerConfirmed = hasDeliveryPoint && largest == 2 * smaller && smaller > 1;
        return smallerConfirmed ? List.of(largest) : List.of(smaller, largest);
    }
}
