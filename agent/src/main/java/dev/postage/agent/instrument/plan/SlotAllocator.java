package dev.postage.agent.instrument.plan;

import dev.postage.agent.sites.AllocationSite;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import java.util.ArrayList;
import java.util.List;

/** Assigns counter slots to the methods and allocation sites of a class while it is being instrumented. */
public final class SlotAllocator {
    private final List<MethodSite> methods = new ArrayList<>();
    private final List<AllocationSite> allocations = new ArrayList<>();
    private final List<MetricSite> metrics = new ArrayList<>();
    private final List<MetricSite> sharedInMethod = new ArrayList<>();
    private final boolean byPath;
    private int slots;
    private int methodStart;

    /** @param byPath whether each method has counters of its own, in which its slots begin with 1 */
    public SlotAllocator(boolean byPath) {
        this.byPath = byPath;
    }

    /** Keeps the first slot of the page for a bit mask of the slots that have counts. To be called before any method is added. */
    void reserveMask() {
        slots = 1;
    }

    /** Assigns a method its slot. Sites that are added next belong to that method. */
    public int method(String name, String descriptor, long mix) {
        methods.add(new MethodSite(name, descriptor, slots, mix));
        methodStart = slots++;
        sharedInMethod.clear();
        return emitted(methodStart);
    }

    /** The first slot of the method in the page of the class. */
    public int methodStart() {
        return methodStart;
    }

    /** The index at which instrumented code counts the method's instructions. */
    public int instructions() {
        return emitted(methodStart);
    }

    /** How many slots the method has by now. */
    public int methodSlots() {
        return slots - methodStart;
    }

    /** Converts a slot of the page to the index that instrumented code uses. */
    private int emitted(int slot) {
        return byPath ? slot - methodStart + 1 : slot;
    }

    /** Adds a site whose objects all have the size of their type. */
    public int fixed(String type) {
        return site(type, false);
    }

    /** Adds a site whose objects vary in size. It takes a second slot for the bytes. */
    public int measured(String type) {
        return site(type, true);
    }

    private int site(String type, boolean measured) {
        int slot = slots;
        slots += measured ? 2 : 1;
        allocations.add(new AllocationSite(methods.size() - 1, type, slot, measured));
        return emitted(slot);
    }

    /** The slot in which the method counts an extra metric or one of its items; the same one each time it asks. */
    public int metric(int metric, String item) {
        for (int i = 0; i < sharedInMethod.size(); i++) {
            MetricSite known = sharedInMethod.get(i);
            if (known.metric() == metric && known.item().equals(item)) {
                return emitted(known.slot());
            }
        }
        int slot = unsharedMetric(metric, item);
        sharedInMethod.add(metrics.get(metrics.size() - 1));
        return slot;
    }

    /** Like {@link #metric}, but a different slot each time. */
    public int unsharedMetric(int metric, String item) {
        metrics.add(new MetricSite(methods.size() - 1, metric, slots, item));
        return emitted(slots++);
    }

    public ClassSites build(String className) {
        return new ClassSites(className, slots, methods, allocations, metrics);
    }
}
