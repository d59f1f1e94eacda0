package dev.postage.report.cost.methods;

import dev.postage.agent.counts.InclusiveCost;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import java.util.Map;
import java.util.Set;

/**
 * What the changed methods cost in the tests, or in one scenario. The keys are the stable names that the methods have
 * after the change. The <i>compared</i> work is the work that ran at both commits.
 *
 * @param comparedBefore the costs at the base, in the compared work
 * @param comparedAfter the costs after the change, in the compared work
 * @param totalAfter the costs after the change in all work, including new and edited tests
 * @param totalBefore the costs at the base in all work, including edited and deleted tests
 * @param confirmed the methods whose change a second run has confirmed: failing growth on background threads, or a gain
 *     in the tests
 */
public record MethodWorkload(
        String name,
        Map<MethodKey, MethodCost> comparedBefore,
        Map<MethodKey, MethodCost> comparedAfter,
        Map<MethodKey, MethodCost> totalAfter,
        Map<MethodKey, MethodCost> totalBefore,
        Set<MethodKey> confirmed) {
    /** The name of the ordinary tests, with the requests that they make. */
    public static final String TESTS = "tests";

    /** The name of the threads that work for no test or request. Their number of calls may depend on timing. */
    public static final String BACKGROUND = "background threads";

    /** The smallest saving of instructions that is a gain. Less says too little about speed to be worth a rerun. */
    public static final int GAIN_PERCENT = 10;

    /** A workload that is either compared whole or not at all. */
    public MethodWorkload(
            String name,
            Map<MethodKey, MethodCost> comparedBefore,
            Map<MethodKey, MethodCost> comparedAfter,
            Map<MethodKey, MethodCost> totalAfter) {
        this(name, comparedBefore, comparedAfter, totalAfter, Map.of(), Set.of());
    }

    public boolean isBackground() {
        return name.equals(BACKGROUND);
    }

    public MethodCost before(MethodKey method) {
        return comparedBefore.getOrDefault(method, MethodCost.NONE);
    }

    public MethodCost after(MethodKey method) {
        return comparedAfter.getOrDefault(method, MethodCost.NONE);
    }

    /** A method's cost before and after the change, in the compared work. */
    public MethodDiff diff(MethodKey method) {
        return new MethodDiff(before(method), after(method));
    }

    /** Whether a method runs in the compared work, at either commit. */
    public boolean compares(MethodKey method) {
        return diff(method).ranOnEitherSide();
    }

    /** Whether a method runs clearly fewer instructions, with the same number of calls and of exceptions. */
    public boolean looksCheaper(MethodKey method) {
        MetricDiff work = diff(method).in(Counts::instructions);
        return work.callsBefore() > 0
                && work.callsBefore() == work.callsAfter()
                && diff(method).in(InclusiveCost.THROWN).added() == 0
                && Math.round(100.0 * work.added() / work.before()) <= -GAIN_PERCENT;
    }

    /**
     * Whether a method {@linkplain #looksCheaper looks cheaper} and noise is ruled out. A gain in the tests must have
     * been confirmed by a second run, whereas a scenario is always counted several times.
     */
    public boolean isCheaper(MethodKey method) {
        return looksCheaper(method) && !isBackground() && (!name.equals(TESTS) || confirmed.contains(method));
    }

    /** How much more a method costs in total. */
    public Counts growth(MethodKey method) {
        return diff(method).growth();
    }
}
