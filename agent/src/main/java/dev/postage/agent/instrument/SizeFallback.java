package dev.postage.agent.instrument;

import dev.postage.agent.instrument.metric.SavedOperands;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.instrument.rewrite.CatchAllHandler;
import dev.postage.agent.instrument.scan.MethodFacts;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what to give up when an instrumented class exceeds a limit of the class file format. A method first loses its
 * source lines, then the code of the probes, and only then its instruction and allocation counts. Methods are named with their descriptors.
 */
final class SizeFallback {
    private static final int LIMIT = 65_535;

    private final List<String> unprobed = new ArrayList<>();
    private final List<String> tooLarge = new ArrayList<>();
    private final List<InstrumentedClass.Gap> gaps = new ArrayList<>();
    private final List<String> unsplit = new ArrayList<>();
    private boolean splits;

    /** @param splits whether the class is to be counted by source line or with its callees */
    SizeFallback(boolean splits) {
        this.splits = splits;
    }

    /** Whether instrumenting would exceed the limit on locals, stack or handlers. Code size is only known afterwards. */
    static boolean hasNoRoom(MethodFacts method) {
        return method.maxLocals + MethodPlan.MOST_INSERTED + SavedOperands.MOST_LOCALS > LIMIT
                || method.maxStack + CounterCalls.STACK + 1 > LIMIT
                || method.handlers + CatchAllHandler.HANDLERS > LIMIT;
    }

    /** Whether the method is counted by source line or with its callees. */
    boolean splits(String name, String descriptor) {
        return splits && !unsplit.contains(name + descriptor);
    }

    /** Whether the method gets the code of the probes. */
    boolean probes(String name, String descriptor) {
        return unprobed.isEmpty() || !unprobed.contains(name + descriptor);
    }

    /** Whether the method gets any counting code. */
    boolean counts(String name, String descriptor) {
        return tooLarge.isEmpty() || !tooLarge.contains(name + descriptor);
    }

    /** Leaves a method as it is. */
    void giveUp(String method) {
        tooLarge.add(method);
    }

    /**
     * Takes some code out of a method that has become too long.
     *
     * @param sites the sites of the attempt that failed
     * @return false if there is nothing left to take out
     */
    boolean shrinkMethod(String method, ClassSites sites) {
        if (tooLarge.contains(method)) {
            return false;
        }
        if (splits && !unsplit.contains(method)) {
            unsplit.add(method);
        } else if (!dropProbes(method, sites)) {
            giveUp(method);
        }
        return true;
    }

    /** Like {@link #shrinkMethod}, for a class with too many constants. */
    boolean shrinkClass(ClassSites sites) {
        if (splits) {
            splits = false;
            return true;
        }
        boolean shrunk = false;
        for (MethodSite method : sites.methods()) {
            shrunk |= dropProbes(method.name() + method.descriptor(), sites);
        }
        return shrunk;
    }

    private boolean dropProbes(String method, ClassSites sites) {
        if (unprobed.contains(method)) {
            return false;
        }
        unprobed.add(method);
        boolean[] lost = new boolean[BuiltInMetric.COUNT];
        for (MetricSite site : sites.metrics()) {
            if (site.metric() < lost.length
                    && !lost[site.metric()]
                    && is(sites.methods().get(site.method()), method)) {
                lost[site.metric()] = true;
                gaps.add(new InstrumentedClass.Gap(site.metric(), method));
            }
        }
        return true;
    }

    private static boolean is(MethodSite site, String method) {
        return method.startsWith(site.name()) && method.equals(site.name() + site.descriptor());
    }

    List<String> tooLarge() {
        return tooLarge;
    }

    List<InstrumentedClass.Gap> gaps() {
        return gaps;
    }
}
