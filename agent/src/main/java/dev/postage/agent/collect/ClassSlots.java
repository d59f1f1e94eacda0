package dev.postage.agent.collect;

import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.OneTimeMethods;
import java.util.Arrays;
import java.util.List;

/**
 * The slots of one class by what they count. They are read after every test, so they are plain arrays: the JDK's lists are
 * instrumented.
 */
final class ClassSlots {
    static final long UNKNOWN = -1;

    /** The slot of each method. */
    final int[] instructions;

    final AllocationSite[] allocations;

    /** The object size for each allocation site; {@link #UNKNOWN} until it is needed. */
    final long[] sizes;

    final MetricSite[] metrics;

    /** The text of the SQL statement that the page counts; null for the page of a class. */
    final String statement;

    /** Null if the class is from the JDK or from no file. */
    final CodeLocation location;

    private final ClassSites sites;

    /** By slot, whether a method that does one-time work begins there; null until it is needed. */
    private boolean[] oneTime;

    ClassSlots(ClassSites sites, CodeLocation location) {
        this.sites = sites;
        this.location = location;
        List<MethodSite> methods = sites.methods();
        instructions = new int[methods.size()];
        for (int i = 0; i < instructions.length; i++) {
            instructions[i] = methods.get(i).slot();
        }
        allocations = sites.allocations().toArray(new AllocationSite[0]);
        sizes = new long[allocations.length];
        Arrays.fill(sizes, UNKNOWN);
        metrics = sites.metrics().toArray(new MetricSite[0]);
        boolean isStatement = metrics.length == 1
                && metrics[0].method() == MetricSite.ANY_METHOD
                && metrics[0].metric() == BuiltInMetric.SQL_STATEMENTS.number();
        statement = isStatement ? metrics[0].item() : null;
    }

    /** Whether the method whose counters begin at a slot does one-time work. */
    boolean isOneTime(int slot) {
        if (oneTime == null) {
            oneTime = new boolean[sites.slots()];
            String className = sites.className().replace('.', '/');
            for (MethodSite method : sites.methods()) {
                oneTime[method.slot()] = OneTimeMethods.contains(className, method.name(), method.descriptor());
            }
        }
        return slot < oneTime.length && oneTime[slot];
    }
}
