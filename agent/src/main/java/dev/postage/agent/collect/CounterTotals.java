package dev.postage.agent.collect;

import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteRegistry;
import java.lang.instrument.Instrumentation;
import java.util.Arrays;
import java.util.List;

/**
 * Adds up a thread's counter pages to one total per metric, while the program is running. The layout of each class's
 * slots is cached. Thread-safe.
 */
final class CounterTotals {
    /** Totals start with instructions, objects and bytes; the extra metrics follow. */
    static final int STANDARD = 3;

    private static final long UNKNOWN = -1;

    private final Instrumentation vm;
    private final SiteRegistry registry;
    private final CoverageLog coverage;
    private ClassSlots[] known = new ClassSlots[1024];

    CounterTotals(Instrumentation vm, SiteRegistry registry, CoverageLog coverage) {
        this.vm = vm;
        this.registry = registry;
        this.coverage = coverage;
        // initialises both classes before the program starts
        var unused = new InvocationCost(new long[0], new InvocationCost.Statement(0, "", 0, null));
    }

    /** The slots of one class by what they count, and the object size for each allocation site. */
    private static final class ClassSlots {
        private final int[] instructions;
        private final AllocationSite[] allocations;
        private final long[] sizes;
        private final MetricSite[] metrics;

        /** The text of the SQL statement that the page counts; null for the page of a class. */
        private final String statement;

        private ClassSlots(ClassSites sites) {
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
    }

    /** How many totals a cost has. */
    int width() {
        return STANDARD + registry.metrics().size();
    }

    /** The totals of the pages, which are indexed by class number and may be null. */
    synchronized InvocationCost of(long[][] pages) {
        long[] sums = new long[width()];
        InvocationCost.Statement statements = null;
        for (int number = pages.length - 1; number >= 0; number--) {
            long[] page = pages[number];
            if (page != null) {
                ClassSlots slots = slots(number);
                add(slots, page, number, sums);
                if (slots.statement != null && page[0] != 0) {
                    statements = new InvocationCost.Statement(number, slots.statement, page[0], statements);
                }
            }
        }
        return new InvocationCost(sums, statements);
    }

    private ClassSlots slots(int number) {
        if (number >= known.length) {
            known = Arrays.copyOf(known, number * 2);
        }
        if (known[number] == null) {
            known[number] = new ClassSlots(registry.entry(number).sites());
        }
        return known[number];
    }

    private void add(ClassSlots slots, long[] page, int number, long[] sums) {
        for (int slot : slots.instructions) {
            sums[0] += page[slot];
        }
        for (MetricSite site : slots.metrics) {
            if (site.method() != MetricSite.ANY_METHOD) {
                sums[STANDARD + site.metric()] += page[site.slot()];
            }
        }
        for (int i = 0; i < slots.allocations.length; i++) {
            AllocationSite site = slots.allocations[i];
            long blocks = page[site.slot()];
            // what has no method is counted for those that made it too
            if (blocks != 0 && site.method() != AllocationSite.ANY_METHOD) {
                sums[1] += blocks;
                sums[2] += site.measured() ? page[site.slot() + 1] : blocks * size(slots, i, number);
            }
        }
    }

    private long size(ClassSlots slots, int site, int number) {
        if (slots.sizes[site] == UNKNOWN) {
            String type = slots.allocations[site].type();
            slots.sizes[site] = TypeSizes.now(vm, coverage, registry.entry(number), type);
        }
        return slots.sizes[site];
    }
}
