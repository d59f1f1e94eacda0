package dev.postage.agent.collect.names;

import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import java.util.List;
import java.util.Optional;

/**
 * The slots of one class, with caches of their indexes in the counts file. It uses arrays because it is read very often
 * and the JDK's lists are instrumented.
 */
final class ResolvedClass {
    /** What {@link #work} returns for a site that stands for none. */
    static final int NO_WORK = -1;

    /** What {@link #item} returns for a site without one. */
    static final int NO_ITEM = -1;

    private static final int UNKNOWN_ITEM = -2;

    final ClassSites sites;
    final int[] slots;
    final AllocationSite[] allocations;
    final MetricSite[] metrics;

    /** The object size for each allocation site; -1 until needed. */
    final long[] blockBytes;

    /** Each method's index in the file's table of methods; -1 until needed. */
    final int[] methods;

    /** For each allocation site, the index of its type in that table; -1 until needed. */
    final int[] allocated;

    /** For each allocation site, the index in the file's table of types; -1 until needed. */
    final int[] types;

    /** For each allocation site, whether its type is known only at run time and is counted in that type's own page. */
    final boolean[] countedElsewhere;

    /** For each metric site, what {@link #work} returns; 0 until needed, which is not the number of any work. */
    private final int[] work;

    /** For each metric site, what {@link #item} returns. */
    private final int[] items;

    ResolvedClass(ClassSites sites) {
        this.sites = sites;
        List<MethodSite> found = sites.methods();
        slots = new int[found.size()];
        methods = filled(slots.length, -1);
        for (int i = 0; i < slots.length; i++) {
            slots[i] = found.get(i).slot();
        }
        allocations = sites.allocations().toArray(new AllocationSite[0]);
        metrics = sites.metrics().toArray(new MetricSite[0]);
        work = new int[metrics.length];
        items = filled(metrics.length, UNKNOWN_ITEM);
        allocated = filled(allocations.length, -1);
        types = filled(allocations.length, -1);
        blockBytes = new long[allocations.length];
        countedElsewhere = new boolean[allocations.length];
        for (int i = 0; i < countedElsewhere.length; i++) {
            blockBytes[i] = -1;
            countedElsewhere[i] = allocations[i].type().equals(AllocationSite.COUNTED_ELSEWHERE);
        }
    }

    private static int[] filled(int length, int value) {
        int[] values = new int[length];
        for (int i = 0; i < length; i++) {
            values[i] = value;
        }
        return values;
    }

    /** The number of a metric site's item, or {@link #NO_ITEM}. All calls must pass the same table. */
    int item(int site, ItemTable table) {
        if (items[site] == UNKNOWN_ITEM) {
            String name = metrics[site].item();
            items[site] = name.isEmpty() ? NO_ITEM : table.number(metrics[site].metric(), name);
        }
        return items[site];
    }

    /** The number of the metric for the {@link NativeWork} that a metric site stands for, or {@link #NO_WORK}. */
    int work(int site) {
        if (work[site] == 0) {
            int method = metrics[site].method();
            Optional<BuiltInMetric> found = method == MetricSite.ANY_METHOD
                    ? Optional.empty()
                    : NativeWork.at(
                            metrics[site],
                            sites.className(),
                            sites.methods().get(method).name());
            work[site] = found.isPresent() ? found.get().number() : NO_WORK;
        }
        return work[site];
    }

    /** The method whose counters begin at a slot. */
    int methodAt(int slot) {
        int low = 0;
        int high = slots.length - 1;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (slots[middle] < slot) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    /** The first allocation site of this method or of a later one; sites are sorted by method. */
    int firstSite(int method) {
        int low = 0;
        int high = allocations.length;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (allocations[middle].method() < method) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
