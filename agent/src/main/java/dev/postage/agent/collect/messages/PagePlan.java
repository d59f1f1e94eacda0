package dev.postage.agent.collect.messages;

import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;

/**
 * Says which column each slot of a class's page adds to. Most methods run during startup alone, so a method's other
 * slots are only looked up, and only read, once its instructions have grown. Not thread-safe.
 */
final class PagePlan {
    private static final int NO_COLUMN = -1;

    private final Columns columns;
    private final int number;
    private final ClassSites layout;

    /** For each method, the slot of its instructions. The pages of types and items have no methods. */
    private final int[] instructionSlots;

    /** For each method, triples of a slot and up to two columns; null until it has run. */
    private final int[][] targets;

    PagePlan(Columns columns, int number, ClassSites layout) {
        this.columns = columns;
        this.number = number;
        this.layout = layout;
        Object[] methods = layout.methods().toArray();
        this.instructionSlots = new int[methods.length];
        this.targets = new int[methods.length][];
        for (int method = 0; method < methods.length; method++) {
            instructionSlots[method] = ((MethodSite) methods[method]).slot();
        }
    }

    /** A copy of a page, with one more slot for the instructions of all its methods. */
    long[] copyOf(long[] page) {
        long[] copy = new long[page.length + 1];
        System.arraycopy(page, 0, copy, 0, page.length);
        copy[page.length] = instructions(page);
        return copy;
    }

    /** Adds what a page has beyond its copy to the columns, and brings the copy up to date. */
    void addGrowth(long[] page, long[] asRead) {
        long instructions = instructions(page);
        if (instructions == asRead[page.length]) {
            return;
        }
        asRead[page.length] = instructions;
        for (int method = 0; method < instructionSlots.length; method++) {
            if (page[instructionSlots[method]] != asRead[instructionSlots[method]]) {
                addGrowth(targetsOf(method), page, asRead);
            }
        }
    }

    private long instructions(long[] page) {
        long sum = 0;
        for (int slot : instructionSlots) {
            sum += page[slot];
        }
        return sum;
    }

    private void addGrowth(int[] triples, long[] page, long[] asRead) {
        long[] sums = columns.sums;
        for (int i = 0; i < triples.length; i += 3) {
            long growth = page[triples[i]] - asRead[triples[i]];
            asRead[triples[i]] += growth;
            sums[triples[i + 1]] += growth;
            if (triples[i + 2] != NO_COLUMN) {
                sums[triples[i + 2]] += growth;
            }
        }
    }

    private int[] targetsOf(int method) {
        if (targets[method] == null) {
            int[] triples = {instructionSlots[method], Columns.INSTRUCTIONS, NO_COLUMN};
            for (Object each : layout.allocations().toArray()) {
                AllocationSite site = (AllocationSite) each;
                if (site.method() == method && site.measured()) {
                    triples = with(triples, site.slot(), Columns.OBJECTS, NO_COLUMN);
                    triples = with(triples, site.slot() + 1, Columns.BYTES, NO_COLUMN);
                } else if (site.method() == method) {
                    triples = with(triples, site.slot(), Columns.OBJECTS, columns.addSite(number, site.type()));
                }
            }
            for (Object each : layout.metrics().toArray()) {
                MetricSite site = (MetricSite) each;
                if (site.method() == method) {
                    triples = with(triples, site.slot(), Columns.FIRST_METRIC + site.metric(), NO_COLUMN);
                }
            }
            targets[method] = triples;
        }
        return targets[method];
    }

    private static int[] with(int[] triples, int slot, int column, int secondColumn) {
        int[] longer = new int[triples.length + 3];
        System.arraycopy(triples, 0, longer, 0, triples.length);
        longer[triples.length] = slot;
        longer[triples.length + 1] = column;
        longer[triples.length + 2] = secondColumn;
        return longer;
    }
}
