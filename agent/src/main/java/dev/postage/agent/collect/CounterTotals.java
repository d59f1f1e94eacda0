package dev.postage.agent.collect;

import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTreeNode;
import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteRegistry;
import java.lang.instrument.Instrumentation;
import java.util.Arrays;

/**
 * Adds up a thread's counter pages to one total per metric, while the program is running. The layout of each class's
 * slots is cached. Thread-safe.
 */
final class CounterTotals {
    /** Totals start with instructions, objects and bytes; the extra metrics follow. */
    static final int STANDARD = 3;

    /** In place of a class number. */
    static final int ALL_CLASSES = Integer.MIN_VALUE;

    private static final String CLASS_GONE = "it allocated objects of a class that was unloaded before it ended";

    private final Instrumentation vm;
    private final SiteRegistry registry;
    private final CoverageLog coverage;
    private final ClassOrigins origins;
    private ClassSlots[] known = new ClassSlots[1024];

    /** Whether the pages that are being added up have objects of unknown size. */
    private boolean sizeMissing;

    CounterTotals(Instrumentation vm, SiteRegistry registry, CoverageLog coverage, ClassOrigins origins) {
        this.vm = vm;
        this.registry = registry;
        this.coverage = coverage;
        this.origins = origins;
        // initialises these classes before the program starts
        var unused =
                new InvocationCost(new long[0], new InvocationCost.Statement(0, "", 0, null), InvocationDetails.NONE);
    }

    /** How many totals a cost has. */
    int width() {
        return STANDARD + registry.metrics().size();
    }

    /**
     * The cost of an invocation. Pages are indexed by class number and may be null.
     *
     * @param own the pages of everything but one-time work
     */
    synchronized InvocationCost of(long[][] own, long[][] oneTime) {
        sizeMissing = false;
        InvocationCost once = totals(oneTime);
        InvocationCost all = totals(own).plus(once);
        return all.with(new InvocationDetails(once.totals, code(own), 0, sizeMissing ? CLASS_GONE : ""));
    }

    /**
     * The totals of the calling thread's overflow paths, and of its paths that begin in one class. A test changes no others, and
     * adding up a million paths before and after each of thousands of tests would take minutes.
     *
     * @param firstClass a class number, or {@link #ALL_CLASSES}
     */
    synchronized InvocationCost of(PostageTree tree, int firstClass) {
        long[][][] sums = {{}, {}};
        for (PostageTreeNode top = tree.nodes[0].firstChild(); top != null; top = top.nextSibling()) {
            if (firstClass == ALL_CLASSES
                    || top.classNumber == firstClass
                    || top.classNumber == PostageTree.LIMIT_REACHED) {
                addPaths(top, sums);
            }
        }
        return of(sums[0], sums[1]);
    }

    /** Walks a subtree without recursion, and adds to the second pages at and below a method that does one-time work. */
    private void addPaths(PostageTreeNode top, long[][][] sums) {
        int oneTimeDepth = 0;
        PostageTreeNode node = top;
        while (node != null) {
            if (oneTimeDepth > 0
                    || (node.counts.length > 1 && slots(node.classNumber).isOneTime(node.method))) {
                oneTimeDepth++;
            }
            int kind = oneTimeDepth > 0 ? 1 : 0;
            sums[kind] = CallTreeSnapshot.added(sums[kind], node, node.counts, 1);
            PostageTreeNode next = node.firstChild();
            for (; next == null && node != top; node = node.caller) {
                oneTimeDepth = Math.max(0, oneTimeDepth - 1);
                next = node.nextSibling();
            }
            node = next;
        }
    }

    private InvocationCost totals(long[][] pages) {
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
        return new InvocationCost(sums, statements, InvocationDetails.NONE);
    }

    private void add(ClassSlots slots, long[] page, int number, long[] sums) {
        sums[0] += instructions(slots, page);
        for (MetricSite site : slots.metrics) {
            if (site.method() != MetricSite.ANY_METHOD) {
                sums[STANDARD + site.metric()] += page[site.slot()];
            }
        }
        for (int i = 0; i < slots.allocations.length; i++) {
            AllocationSite site = slots.allocations[i];
            // what has no method is counted for those that made it too
            if (page[site.slot()] != 0 && site.method() != AllocationSite.ANY_METHOD) {
                sums[1] += page[site.slot()];
                sums[2] += bytes(slots, page, i, number);
            }
        }
    }

    private static long instructions(ClassSlots slots, long[] page) {
        long sum = 0;
        for (int slot : slots.instructions) {
            sum += page[slot];
        }
        return sum;
    }

    private CodeUse code(long[][] pages) {
        CodeUse.Builder methods = new CodeUse.Builder();
        long[] libraries = {};
        for (int number = 0; number < pages.length; number++) {
            CodeLocation location = pages[number] == null ? null : slots(number).location;
            if (location != null && location.own) {
                addMethods(slots(number), pages[number], number, methods);
            } else if (location != null) {
                libraries =
                        location.number < libraries.length ? libraries : Arrays.copyOf(libraries, location.number + 1);
                libraries[location.number] += instructions(slots(number), pages[number]);
            }
        }
        for (int library = 0; library < libraries.length; library++) {
            methods.add(CodeUse.libraryKey(library), libraries[library], 0, 0);
        }
        return methods.build();
    }

    private void addMethods(ClassSlots slots, long[] page, int number, CodeUse.Builder methods) {
        int site = 0;
        for (int method = 0; method < slots.instructions.length; method++) {
            long blocks = 0;
            long bytes = 0;
            for (; site < slots.allocations.length && slots.allocations[site].method() == method; site++) {
                long made = page[slots.allocations[site].slot()];
                blocks += made;
                bytes += made == 0 ? 0 : bytes(slots, page, site, number);
            }
            methods.add(CodeUse.methodKey(number, method), page[slots.instructions[method]], blocks, bytes);
        }
    }

    private ClassSlots slots(int number) {
        if (number >= known.length) {
            known = Arrays.copyOf(known, number * 2);
        }
        if (known[number] == null) {
            known[number] = new ClassSlots(registry.entry(number).sites(), origins.of(number));
        }
        return known[number];
    }

    private long bytes(ClassSlots slots, long[] page, int site, int number) {
        AllocationSite allocation = slots.allocations[site];
        if (allocation.measured()) {
            return page[allocation.slot() + 1];
        }
        if (slots.sizes[site] == ClassSlots.UNKNOWN) {
            SiteRegistry.Entry entry = registry.entry(number);
            slots.sizes[site] = TypeSizes.now(vm, coverage, entry, allocation.type());
            sizeMissing |= slots.sizes[site] == 0
                    && entry.hasLoader()
                    && entry.loader().get() == null;
        }
        return page[allocation.slot()] * slots.sizes[site];
    }
}
