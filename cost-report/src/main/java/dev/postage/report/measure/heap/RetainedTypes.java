package dev.postage.report.measure.heap;

import dev.postage.agent.counts.LiveMemory;
import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.report.cost.Cost;
import dev.postage.report.measure.heap.FieldTree.Node;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.Items;
import dev.postage.report.runs.RetainedMemory;
import java.util.HashMap;
import java.util.Map;

/**
 * The types that a cost retains. Only these are counted in a dump, so the same noise is left out. A dump does not say how large an object was,
 * so sizes come from the cost's class histograms and its JVM's layout.
 */
final class RetainedTypes {
    /** Direct memory counts as a type without objects. */
    static final String DIRECT = LiveMemory.DIRECT;

    static final Size NONE = new Size(0, 0);

    private final Map<String, Size> retained;

    private final Fingerprint.ObjectLayout layout;

    RetainedTypes(Cost cost) {
        retained = sizes(cost.figures().steady());

        layout = cost.runs().fingerprint().layout();
    }

    /** The retained types of a steady cost, with direct memory. */
    static Map<String, Size> sizes(Counts steady) {
        Map<String, Size> sizes = new HashMap<>();
        Items.of(steady, LiveMemory.OBJECTS).forEach((item, objects) -> sizes.put(typeOf(item), new Size(objects, 0)));
        Items.of(steady, LiveMemory.BYTES)
                .forEach((item, bytes) -> sizes.merge(typeOf(item), new Size(0, bytes), RetainedTypes::sum));
        sizes.put(DIRECT, new Size(0, steady.extra(DIRECT)));
        sizes.values().removeIf(NONE::equals);
        return sizes;
    }

    private static String typeOf(String item) {
        return item.replace(RetainedMemory.LEVELS_OFF, "");
    }

    void addInstance(Node node, String type) {
        Size all = retained.getOrDefault(type, NONE);
        if (all.objects() > 0) {
            node.add(type, new Size(1, all.bytes() / all.objects()));
        }
    }

    void addObjectArray(Node node, String type, long length) {
        addArray(node, type, length * layout.referenceBytes());
    }

    void addArray(Node node, String type, long contentBytes) {
        if (retained.containsKey(type)) {
            node.add(type, new Size(1, roundUp(layout.arrayHeaderBytes() + contentBytes, layout.alignmentBytes())));
        }
    }

    void addDirect(Node node, long capacityBytes) {
        if (retained.containsKey(DIRECT)) {
            node.add(DIRECT, new Size(0, roundUp(capacityBytes, Long.BYTES)));
        }
    }

    /** By type, what the cost retains. */
    Map<String, Size> sizes() {
        return retained;
    }

    /**
     * Caps a structure's gain at what is retained of its type. A structure can seem to gain more than is retained, by
     * referring to objects that already existed, such as cached integers.
     */
    Size capped(String type, Size gained) {
        Size all = retained.get(type);
        return new Size(Math.min(gained.objects(), all.objects()), Math.min(gained.bytes(), all.bytes()));
    }

    static Size sum(Size one, Size other) {
        return new Size(one.objects() + other.objects(), one.bytes() + other.bytes());
    }

    private static long roundUp(long bytes, long unit) {
        return (bytes + unit - 1) / unit * unit;
    }
}
