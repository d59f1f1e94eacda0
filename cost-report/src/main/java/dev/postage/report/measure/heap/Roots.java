package dev.postage.report.measure.heap;

import dev.postage.report.cost.Leaks.Kind;
import dev.postage.report.cost.Leaks.Link;
import dev.postage.report.runs.GeneratedClassNames;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import kotlin.sequences.SequencesKt;
import shark.GcRoot;
import shark.HeapField;
import shark.HeapGraph;
import shark.HeapObject.HeapClass;
import shark.HeapObject.HeapInstance;

/** The roots of a dump, ranked by how much their names tell a developer. */
final class Roots {
    static final Link THREADS = new Link(Kind.THREAD, "", "");
    private static final Link NATIVE = new Link(Kind.NATIVE, "", "");
    private static final Link ENDED_MAIN = new Link(Kind.LOCAL, "", "main");
    private static final Link LOADERS = new Link(Kind.FIELD, "java.lang.Class", "classLoader");
    private static final Link CLASS_VALUES = new Link(Kind.FIELD, "java.lang.Class", "classValueMap");

    private final HeapGraph graph;
    private final Containers containers;
    private final Map<Rank, List<Root>> ranked = new EnumMap<>(Rank.class);

    /** An object belongs to the first rank that leads to it. */
    enum Rank {
        STATIC,
        LOCAL,
        /** Often just a copy of a field. */
        LOCAL_CONTAINER,
        JDK_STATIC,
        THREAD,
        OTHER,
        /** What the JVM keeps for a class: its constants, call sites and loader. */
        CLASS,
        /** Values that outlive all references to their {@code ClassValue}. */
        CLASS_VALUE
    }

    record Root(Link link, long objectId) {}

    Roots(HeapGraph graph, List<HeapClass> classes, Containers containers, Stacks stacks) {
        this.graph = graph;
        this.containers = containers;
        // in the same order in both dumps, so that a shared object gets the same holder
        classes.stream().sorted(Comparator.comparing(HeapClass::getName)).forEach(this::addStatics);
        classes.forEach(this::addFieldsOfClass);
        graph.getGcRoots().stream()
                .sorted(Comparator.comparingInt(Roots::outermostFirst))
                .forEach(root -> addRoot(root, stacks));
    }

    List<Root> of(Rank rank) {
        return ranked.getOrDefault(rank, List.of());
    }

    private static int outermostFirst(GcRoot root) {
        return root instanceof GcRoot.JavaFrame variable ? -variable.getFrameNumber() : 0;
    }

    private void addStatics(HeapClass type) {
        String name = GeneratedClassNames.normalised(type.getName());
        for (HeapField field : SequencesKt.asIterable(type.readStaticFields())) {
            Long id = field.getValue().getAsNonNullObjectId();
            if (id == null) {
                continue;
            }
            if (name.equals("java.lang.PostageMainLocals")
                    && Set.of("kept", "ofLoop").contains(field.getName())) {
                for (long variable : field.getValueAsObjectArray().readRecord().getElementIds()) {
                    addLocal(ENDED_MAIN, variable);
                }
            } else {
                add(rankOfStatic(name, field.getName()), new Link(Kind.STATIC, name, field.getName()), id);
            }
        }
    }

    private static Rank rankOfStatic(String className, String field) {
        // the JVM adds fields of its own, such as <resolved_references>
        if (field.startsWith("<")) {
            return Rank.CLASS;
        }
        return Containers.isJdk(className) ? Rank.JDK_STATIC : Rank.STATIC;
    }

    /** A dump leaves out the fields of {@code Class} objects, so nothing in it may refer to their values. */
    private void addFieldsOfClass(HeapClass type) {
        add(Rank.CLASS, LOADERS, type.readRecord().getClassLoaderId());
        if (type.getName().equals("java.lang.ClassValue$ClassValueMap")) {
            SequencesKt.asIterable(type.getDirectInstances())
                    .forEach(map -> add(Rank.CLASS_VALUE, CLASS_VALUES, map.getObjectId()));
        }
    }

    private void addRoot(GcRoot root, Stacks stacks) {
        if (root instanceof GcRoot.JavaFrame variable) {
            addLocal(stacks.linkOf(variable).orElse(THREADS), root.getId());
        } else if (root instanceof GcRoot.ThreadObject) {
            add(Rank.THREAD, THREADS, root.getId());
        } else {
            add(Rank.OTHER, NATIVE, root.getId());
        }
    }

    private void addLocal(Link link, long id) {
        boolean hasFields = graph.findObjectByIdOrNull(id) instanceof HeapInstance instance
                && !containers.contains(instance.getInstanceClassName());
        Rank rank = hasFields ? Rank.LOCAL : Rank.LOCAL_CONTAINER;
        add(Containers.isJdk(link.className()) ? Rank.OTHER : rank, link, id);
    }

    private void add(Rank rank, Link link, long id) {
        if (!Containers.isPostage(link.className())) {
            ranked.computeIfAbsent(rank, _ -> new ArrayList<>()).add(new Root(link, id));
        }
    }
}
