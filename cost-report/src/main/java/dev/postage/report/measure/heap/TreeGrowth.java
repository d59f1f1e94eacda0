package dev.postage.report.measure.heap;

import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.report.cost.Leaks;
import dev.postage.report.cost.Leaks.Holder;
import dev.postage.report.cost.Leaks.Link;
import dev.postage.report.measure.heap.FieldTree.Node;
import dev.postage.report.runs.NoiseThresholds;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Charges the difference between two dumps to fields. The fields of leaked objects multiply along with them, whereas the field that holds the
 * leak exists equally often in both dumps. So each object is charged to the last field on its path that does not multiply.
 *
 * @param messages how many more were handled before the later dump
 */
record TreeGrowth(FieldTree earlier, FieldTree later, long messages) {
    /** JUnit keeps a record of each message, which does not count as retained. */
    private static final String JUNIT = "org.junit.";

    /**
     * The growth of one field.
     *
     * @param path of those that end with the field, the one that grew most
     * @param sizes by retained type; may be negative
     */
    record Grown(List<Link> path, Map<String, Size> sizes) {
        long bytes() {
            return sizes.values().stream().mapToLong(Size::bytes).sum();
        }

        Holder holder() {
            long direct =
                    sizes.getOrDefault(RetainedTypes.DIRECT, RetainedTypes.NONE).bytes();
            long objects = sizes.values().stream().mapToLong(Size::objects).sum();
            return new Holder(
                    path, Math.max(0, objects), Math.max(0, bytes() - direct), Math.max(0, direct), List.of());
        }
    }

    /** All paths to a field are added up, so a structure that the dumps reach in different ways cancels out. */
    Collection<Grown> byField() {
        Map<List<Link>, Grown> byPath = new LinkedHashMap<>();
        charge(later, 1, byPath);
        charge(earlier, -1, byPath);
        Map<Link, Grown> byField = new LinkedHashMap<>();
        byPath.values().stream()
                .sorted(Comparator.comparingLong(grown -> -grown.bytes()))
                .forEach(grown -> add(
                        grown.sizes(), 1, byField.computeIfAbsent(grown.holder().link(), _ -> empty(grown.path()))));
        byField.keySet().removeIf(link -> link.className().startsWith(JUNIT));
        return byField.values();
    }

    private void charge(FieldTree tree, int sign, Map<List<Link>, Grown> byPath) {
        Map<Node, Node> holders = new HashMap<>();
        for (Node node : tree.nodes()) {
            Node holder = node.parent
                    .filter(_ -> multiplies(node.link))
                    .map(holders::get)
                    .orElse(node);
            holders.put(node, holder);
            if (!node.sizes.isEmpty()) {
                add(node.sizes, sign, byPath.computeIfAbsent(pathOf(holder), TreeGrowth::empty));
            }
        }
    }

    /** Local variables multiply along with their threads. */
    private List<Link> pathOf(Node holder) {
        return holder.link.kind() == Leaks.Kind.LOCAL && multiplies(holder.link)
                ? List.of(Roots.THREADS)
                : holder.path();
    }

    /**
     * Whether the references of a field grow with the messages. A list of large chunks gains few of them, but then it
     * has few to begin with.
     */
    private boolean multiplies(Link field) {
        long before = earlier.references(field);
        long more = later.references(field) - before;
        return more > Math.max(1, Math.min(before / 2, messages / NoiseThresholds.MAX_MESSAGES_PER_LEAKED_OBJECT));
    }

    private static Grown empty(List<Link> path) {
        return new Grown(path, new HashMap<>());
    }

    private static void add(Map<String, Size> sizes, int sign, Grown sum) {
        sizes.forEach((type, size) ->
                sum.sizes().merge(type, new Size(sign * size.objects(), sign * size.bytes()), RetainedTypes::sum));
    }
}
