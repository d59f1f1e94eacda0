package dev.postage.report.measure;

import dev.postage.report.cost.OutlierFilter;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.runs.Run;
import dev.postage.report.runs.RunException;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.Tally;
import java.util.List;
import java.util.SortedMap;

/**
 * Whether two JVMs agree on the steady cost without a third. The run of 2N has its first N - 1 deliveries in common with that of N.
 * If what it did after these is what it did before, part by part and method by method, the other JVM has said so too: whatever
 * came in between in one JVM alone would make the parts differ.
 */
final class SteadyParts {
    private final Run run;
    private final long quarter;
    private final long half;
    private final long threeQuarters;
    private final long last;

    private SteadyParts(Run run) {
        this.run = run;
        // where the agent reads its counters
        quarter = run.n() / 4;
        half = run.n() / 2 - 1;
        threeQuarters = run.n() / 4 * 3;
        last = run.n() - 1;
    }

    /**
     * Whether a control of the largest run would say nothing new.
     *
     * @param runs two or more, ascending
     * @throws RunException if they do not belong together
     */
    static boolean agree(List<Run> runs) throws RunException {
        Run smaller = runs.get(runs.size() - 2);
        Run larger = runs.get(runs.size() - 1);
        if (smaller.n() % 4 != 0 || larger.n() != 2 * smaller.n()) {
            return false;
        }
        SteadyParts lower = new SteadyParts(smaller);
        SteadyParts upper = new SteadyParts(larger);
        return lower.isRead()
                && upper.isRead()
                && upper.part(upper.quarter, upper.half).equals(upper.part(upper.threeQuarters, upper.last))
                && upper.inTheMiddle().equals(lower.inTheMiddle())
                && upper.lastDelivery().equals(lower.lastDelivery())
                && OutlierFilter.agreed(RunSet.of(runs));
    }

    private boolean isRead() {
        return run.window().isPresent()
                && run.beginnings().keySet().containsAll(List.of(quarter, half, threeQuarters, last));
    }

    private Tally between(long from, long to) {
        return run.beginnings().get(to).minus(run.beginnings().get(from));
    }

    private SortedMap<MethodKey, Counts> part(long from, long to) {
        return between(from, to).methods();
    }

    /** The two deliveries that the part between the others has more than they have. */
    private SortedMap<MethodKey, Counts> inTheMiddle() {
        return between(half, threeQuarters).minus(between(quarter, half)).methods();
    }

    /** It may end in a way of its own, as by flushing half a batch. */
    private SortedMap<MethodKey, Counts> lastDelivery() {
        return run.measured().minus(run.beginnings().get(last)).methods();
    }
}
