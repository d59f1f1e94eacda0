package dev.postage.agent.collect.totals;

import dev.postage.agent.collect.classes.CodeLocation;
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
    /** The column of a slot whose events another slot counts too. */
    static final int IGNORED = -1;

    /** The column of a slot that counts objects whose size has not been looked up yet. */
    static final int UNSIZED = -2;

    /** How many bits of a {@linkplain #meanings meaning} hold the column. */
    static final int COLUMN_BITS = 10;

    /**
     * By slot: the column of the totals that it adds to, and above that the size in bytes of each object that it counts, if that is fixed.
     * Negative for {@link #IGNORED} and {@link #UNSIZED}.
     */
    final int[] meanings;

    /** The slot of each method. */
    final int[] instructions;

    final AllocationSite[] allocations;

    /** The text of the SQL statement that the page counts; null for the page of a class. */
    final String statement;

    /** Null if the class is from the JDK or from no file. */
    final CodeLocation location;

    private final ClassSites sites;

    /** By slot, whether a method that does one-time work begins there; null until it is needed. */
    private volatile boolean[] oneTime;

    ClassSlots(ClassSites sites, CodeLocation location) {
        this.sites = sites;
        this.location = location;
        List<MethodSite> methods = sites.methods();
        instructions = new int[methods.size()];
        for (int i = 0; i < instructions.length; i++) {
            instructions[i] = methods.get(i).slot();
        }
        allocations = sites.allocations().toArray(new AllocationSite[0]);
        MetricSite[] metrics = sites.metrics().toArray(new MetricSite[0]);
        boolean isStatement = metrics.length > 0
                && metrics[0].method() == MetricSite.ANY_METHOD
                && metrics[0].metric() == BuiltInMetric.SQL_STATEMENTS.number();
        statement = isStatement ? metrics[0].item() : null;
        meanings = new int[sites.slots()];
        fillMeanings(metrics);
    }

    private void fillMeanings(MetricSite[] metrics) {
        Arrays.fill(meanings, IGNORED);
        for (int slot : instructions) {
            meanings[slot] = 0;
        }
        for (MetricSite site : metrics) {
            if (site.method() != MetricSite.ANY_METHOD) {
                meanings[site.slot()] = CounterTotals.STANDARD + site.metric();
            }
        }
        for (AllocationSite site : allocations) {
            if (site.method() != AllocationSite.ANY_METHOD && site.measured()) {
                meanings[site.slot()] = 1;
                meanings[site.slot() + 1] = 2;
            } else if (site.method() != AllocationSite.ANY_METHOD) {
                meanings[site.slot()] = UNSIZED;
            }
        }
    }

    /** Whether slot 0 of the page says which others may have counts. */
    boolean hasMask() {
        return instructions.length > 0 && instructions[0] > 0;
    }

    /** The type of the objects that a slot counts. */
    String typeAt(int slot) {
        int site = 0;
        while (allocations[site].slot() != slot) {
            site++;
        }
        return allocations[site].type();
    }

    /** Whether the method whose counters begin at a slot does one-time work. */
    boolean isOneTime(int slot) {
        if (oneTime == null) {
            boolean[] found = new boolean[sites.slots()];
            String className = sites.className().replace('.', '/');
            for (MethodSite method : sites.methods()) {
                found[method.slot()] = OneTimeMethods.contains(className, method.name(), method.descriptor());
            }
            oneTime = found;
        }
        return slot < oneTime.length && oneTime[slot];
    }
}
