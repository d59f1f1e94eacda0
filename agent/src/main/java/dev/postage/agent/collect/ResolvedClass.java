package dev.postage.agent.collect;

import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import java.util.Arrays;
import java.util.List;

/** What a class counts, in arrays: lists of the JDK are woven, and much is read from them. */
final class ResolvedClass {
    final ClassSites sites;
    final int[] slots;
    final AllocationSite[] allocations;
    final MetricSite[] metrics;

    /** Size of what each site allocates; -1 until it is asked for. */
    final long[] blockBytes;

    /** Where each of its methods is in the list of the file; -1 until it is asked for. */
    final int[] methods;

    /** Where what each site allocates is in the same list; -1 until it is asked for. */
    final int[] allocated;

    /** Where it is in the file's list of types; -1 until it is asked for. */
    final int[] types;

    /** Whether only the run knows its type, by which it is counted elsewhere. */
    final boolean[] apart;

    ResolvedClass(ClassSites sites) {
        this.sites = sites;
        List<MethodSite> found = sites.methods();
        slots = new int[found.size()];
        methods = new int[slots.length];
        Arrays.fill(methods, -1);
        for (int i = 0; i < slots.length; i++) {
            slots[i] = found.get(i).slot();
        }
        allocations = sites.allocations().toArray(new AllocationSite[0]);
        metrics = sites.metrics().toArray(new MetricSite[0]);
        blockBytes = new long[allocations.length];
        Arrays.fill(blockBytes, -1);
        allocated = new int[allocations.length];
        Arrays.fill(allocated, -1);
        types = new int[allocations.length];
        Arrays.fill(types, -1);
        apart = new boolean[allocations.length];
        for (int i = 0; i < apart.length; i++) {
            apart[i] = allocations[i].type().equals(AllocationSite.COUNTED_APART);
        }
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

    /** The first allocation site of a method, or of one behind it; sites stand in the order of their methods. */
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
