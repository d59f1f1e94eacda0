package dev.postage.report.measure.heap;

import dev.postage.agent.counts.LiveMemory.Size;
import dev.postage.report.cost.Leaks.Link;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The objects of a dump, grouped by the fields on their shortest path from a root. Not thread-safe. */
final class FieldTree {
    private final List<Node> nodes = new ArrayList<>();
    private final Map<Link, Node> roots = new HashMap<>();
    private final Map<Link, Long> references = new HashMap<>();

    /** The objects at the end of one path. */
    static final class Node {
        final Link link;
        final Optional<Node> parent;
        /** By retained type. */
        final Map<String, Size> sizes = new HashMap<>();

        private final Map<Link, Node> children = new HashMap<>();

        private Node(Link link, Optional<Node> parent) {
            this.link = link;
            this.parent = parent;
        }

        /** This node and those above it, ending with a root. */
        Stream<Node> upwards() {
            return Stream.iterate(this, Objects::nonNull, node -> node.parent.orElse(null));
        }

        List<Link> path() {
            Deque<Link> path = new ArrayDeque<>();
            upwards().forEach(node -> path.push(node.link));
            return List.copyOf(path);
        }

        void add(String type, Size size) {
            sizes.merge(type, size, RetainedTypes::sum);
        }
    }

    /** Counts a reference from a root, and returns the node of its object. */
    Node enter(Link root) {
        references.merge(root, 1L, Long::sum);
        return roots.computeIfAbsent(root, _ -> create(root, Optional.empty()));
    }

    /** Counts a reference, and returns the node of its object. A field appears once on a path, however deep a recursive structure is. */
    Node enter(Node from, Link field) {
        references.merge(field, 1L, Long::sum);
        return from.children.computeIfAbsent(
                field,
                _ -> from.upwards()
                        .filter(above -> above.link.equals(field))
                        .findFirst()
                        .orElseGet(() -> create(field, Optional.of(from))));
    }

    private Node create(Link link, Optional<Node> parent) {
        Node node = new Node(link, parent);
        nodes.add(node);
        return node;
    }

    /** Parents come before their children. */
    List<Node> nodes() {
        return nodes;
    }

    /** How many objects were first reached through this field, on any path. */
    long references(Link link) {
        return references.getOrDefault(link, 0L);
    }
}
