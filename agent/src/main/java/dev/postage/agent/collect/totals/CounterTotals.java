package dev.postage.agent.collect.totals;

import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSheet;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageTree;
import dev.postage.agent.boot.PostageTreeNode;
import dev.postage.agent.collect.classes.ClassOrigins;
import dev.postage.agent.collect.classes.CoverageLog;
import dev.postage.agent.collect.classes.TypeSizes;
import dev.postage.agent.collect.snapshot.CallTreeSnapshot;
import dev.postage.agent.sites.SiteRegistry;
import java.lang.instrument.Instrumentation;
import java.util.Arrays;

/**
 * Adds up a thread's counter pages to one total per metric, while the program is running. The layout of each class's
 * slots is cached. Thread-safe.
 */
public final class CounterTotals {
    /** Totals start with instructions, objects and bytes; the extra metrics follow. */
    public static final int STANDARD = 3;

    /** In place of a class number. */
    public static final int ALL_CLASSES = Integer.MIN_VALUE;

    public final BufferReader buffers;
    public final MethodMeters methods = new MethodMeters();
    public final BackgroundMeters background = new BackgroundMeters(methods);

    private final Instrumentation vm;
    private final SiteRegistry registry;
    private final CoverageLog coverage;
    private final ClassOrigins origins;
    private final int width;
    private volatile ClassSlots[] known = new ClassSlots[1024];

    public CounterTotals(Instrumentation vm, SiteRegistry registry, CoverageLog coverage, ClassOrigins origins) {
        this.vm = vm;
        this.registry = registry;
        this.coverage = coverage;
        this.origins = origins;
        this.width = STANDARD + registry.metrics().size();
        this.buffers = new BufferReader(this);
        // initialises these classes before the program starts
        var unused =
                new InvocationCost(new long[0], new InvocationCost.Statement(0, "", 0, null), InvocationDetails.NONE);
    }

    /** How many totals a cost has. */
    public int width() {
        return width;
    }

    /**
     * The cost of an invocation. Pages are indexed by class number and may be null.
     *
     * @param own the pages of everything but one-time work
     */
    public InvocationCost of(long[][] own, long[][] oneTime) {
        return new CostBuilder(this).read(own).build(new CostBuilder(this).read(oneTime), CodeUse.NONE);
    }

    /** The cost so far on a sheet that another thread has borrowed. */
    public InvocationCost soFar(PostageThread state, PostageSheet sheet) {
        InvocationCost cost = new CostBuilder(this)
                .read(PostagePages.of(state, sheet))
                .build(new CostBuilder(this).read(PostagePages.of(state, sheet.oneTime)), methods.read(sheet));
        return sheet.scaffolding == sheet
                ? cost
                : plus(cost, new CostBuilder(this).read(PostagePages.of(state, sheet.scaffolding)));
    }

    /** The cost on a sheet, whose counts are moved to another. No thread may be counting on either. */
    public InvocationCost drain(PostageSheet sheet, PostageSheet target) {
        InvocationCost cost = new CostBuilder(this)
                .drain(sheet, target.production)
                .build(new CostBuilder(this).drain(sheet.oneTime, target.oneTime), methods.read(sheet));
        return sheet.scaffolding == sheet
                ? cost
                : plus(cost, new CostBuilder(this).drain(sheet.scaffolding, target.scaffolding));
    }

    private InvocationCost plus(InvocationCost production, CostBuilder scaffolding) {
        InvocationCost more = scaffolding.build(new CostBuilder(this), CodeUse.NONE);
        return production.plus(more.with(new InvocationDetails(
                more.details.oneTime,
                more.details.code,
                CodeUse.NONE,
                more,
                0,
                more.details.problem,
                more.details.overflow)));
    }

    /**
     * The totals of the calling thread's overflow paths, and of its paths that begin in one class. A test changes no others, and
     * adding up a million paths before and after each of thousands of tests would take minutes.
     *
     * @param firstClass a class number, or {@link #ALL_CLASSES}
     */
    public InvocationCost of(PostageTree tree, int firstClass) {
        long[][][] sums = {{}, {}};
        for (PostageTreeNode top = tree.nodes[0].firstChild(); top != null; top = top.nextSibling()) {
            if (covers(firstClass, top.classNumber)) {
                addPaths(top, sums);
            }
        }
        return of(sums[0], sums[1]);
    }

    /** The totals for the tree of a thread that may be running, in which only the links to callers are stable. */
    public InvocationCost ofRunning(PostageTree tree, int firstClass) {
        long[][][] sums = {{}, {}};
        for (PostageTreeNode node : tree.nodes) {
            int kind = 0;
            int top = firstClass;
            for (PostageTreeNode each = node; each != null && each.caller != null; each = each.caller) {
                kind |= isOneTime(each) ? 1 : 0;
                top = each.classNumber;
            }
            if (node != null && node.caller != null && covers(firstClass, top)) {
                sums[kind] = CallTreeSnapshot.added(sums[kind], node, node.counts, 1);
            }
        }
        return of(sums[0], sums[1]);
    }

    private static boolean covers(int firstClass, int top) {
        return firstClass == ALL_CLASSES || top == firstClass || top == PostageTree.LIMIT_REACHED;
    }

    private boolean isOneTime(PostageTreeNode node) {
        return node.counts.length > 1 && slots(node.classNumber).isOneTime(node.method);
    }

    /** Walks a subtree without recursion, and adds to the second pages at and below a method that does one-time work. */
    private void addPaths(PostageTreeNode top, long[][][] sums) {
        int oneTimeDepth = 0;
        PostageTreeNode node = top;
        while (node != null) {
            if (oneTimeDepth > 0 || isOneTime(node)) {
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

    /** The layout of a class's page. */
    ClassSlots slots(int number) {
        ClassSlots[] all = known;
        ClassSlots slots = number < all.length ? all[number] : null;
        return slots == null ? addSlots(number) : slots;
    }

    private synchronized ClassSlots addSlots(int number) {
        if (number >= known.length) {
            known = Arrays.copyOf(known, number * 2);
        }
        if (known[number] == null) {
            known[number] = new ClassSlots(registry.entry(number).sites(), origins.of(number));
        }
        return known[number];
    }

    /** Records the size of the objects that a slot counts. Returns false if their class has been unloaded. */
    boolean lookUpSize(ClassSlots slots, int number, int slot) {
        SiteRegistry.Entry entry = registry.entry(number);
        long size = TypeSizes.now(vm, coverage, entry, slots.typeAt(slot));
        slots.meanings[slot] = (int) size << ClassSlots.COLUMN_BITS | 1;
        return size != 0 || !entry.hasLoader() || entry.loader().get() != null;
    }
}
