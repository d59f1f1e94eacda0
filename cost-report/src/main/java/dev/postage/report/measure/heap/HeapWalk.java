package dev.postage.report.measure.heap;

import dev.postage.report.measure.heap.ClassLayout.Slot;
import dev.postage.report.measure.heap.FieldTree.Node;
import dev.postage.report.measure.heap.Roots.Rank;
import dev.postage.report.runs.GeneratedClassNames;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import kotlin.sequences.SequencesKt;
import shark.CloseableHeapGraph;
import shark.HeapGraph;
import shark.HeapObject;
import shark.HeapObject.HeapClass;
import shark.HeapObject.HeapInstance;
import shark.HeapObject.HeapObjectArray;
import shark.HeapObject.HeapPrimitiveArray;
import shark.HprofHeader;
import shark.HprofHeapGraph;
import shark.HprofRecordTag;

/** Walks a dump breadth first, and puts each reachable object into a {@link FieldTree}. */
final class HeapWalk {
    private static final String THREAD_LOCAL_ENTRY = "java.lang.ThreadLocal$ThreadLocalMap$Entry";
    private static final String DIRECT_BUFFER = "java.nio.DirectByteBuffer";

    private final HeapGraph graph;
    private final Containers containers;
    private final RetainedTypes types;
    private final ClassValues classValues;
    private final FieldTree tree = new FieldTree();
    private final Map<Long, ClassLayout> layouts = new HashMap<>();
    private final Deque<HeapObject> pending = new ArrayDeque<>();
    private final Deque<Runnable> late = new ArrayDeque<>();

    /** Running threads that have to wait for their rank, because a field that refers to one is not what keeps it alive. */
    private final Set<Long> threads = new HashSet<>();

    /** The objects reached so far, by ID. Shark's dense indexes are wrong for primitive arrays. */
    private final Map<Long, Node> nodes = new HashMap<>();

    private HeapWalk(HeapGraph graph, Containers containers, RetainedTypes types) {
        this.graph = graph;
        this.containers = containers;
        this.types = types;
        this.classValues = new ClassValues(graph);
    }

    /** May modify the file. Shark may throw any runtime exception for a damaged dump. */
    static FieldTree of(File dump, RetainedTypes types) throws IOException, InterruptedException {
        if (HprofHeader.Companion.parseHeaderOf(dump).getIdentifierByteSize() != Long.BYTES) {
            throw new IOException("it comes from a 32-bit JVM");
        }
        Stacks stacks = new Stacks(dump);
        ObsoleteClasses.eraseIn(dump);
        try (CloseableHeapGraph graph =
                HprofHeapGraph.Companion.openHeapGraph(dump, null, HprofRecordTag.Companion.getRootTags())) {

            List<HeapClass> classes = SequencesKt.toList(graph.getClasses());
            Containers containers = new Containers(classes);
            return new HeapWalk(graph, containers, types).from(new Roots(graph, classes, containers, stacks));
        }
    }

    private FieldTree from(Roots roots) throws InterruptedException {
        roots.of(Rank.THREAD).forEach(root -> threads.add(root.objectId()));
        for (Rank rank : Rank.values()) {
            if (rank == Rank.THREAD) {
                threads.clear();
            }
            roots.of(rank).forEach(root -> reach(root.objectId(), _ -> tree.enter(root.link())));
            drain();
            if (rank.compareTo(Rank.OTHER) >= 0) {
                followLateReferences();
            }
        }
        return tree;
    }

    private void followLateReferences() throws InterruptedException {
        while (!late.isEmpty()) {
            late.remove().run();
            drain();
        }
    }

    private void reach(long id, Function<HeapObject, Node> place) {
        HeapObject object =
                id == 0 || nodes.containsKey(id) || threads.contains(id) ? null : graph.findObjectByIdOrNull(id);
        if (object != null
                && !(object instanceof HeapInstance instance && layout(instance).ofPostage())) {
            nodes.put(id, place.apply(object));
            pending.add(object);
        }
    }

    private void drain() throws InterruptedException {
        while (!pending.isEmpty()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            HeapObject object = pending.remove();
            visit(object, nodes.get(object.getObjectId()));
        }
    }

    private void visit(HeapObject object, Node node) {
        if (object instanceof HeapInstance instance) {
            visitInstance(instance, layout(instance), node);
        } else if (object instanceof HeapObjectArray array) {
            long[] elements = array.readRecord().getElementIds();
            types.addObjectArray(node, GeneratedClassNames.normalised(array.getArrayClassName()), elements.length);
            for (long element : elements) {
                reach(element, _ -> node);
            }
        } else if (object instanceof HeapPrimitiveArray array) {
            types.addArray(node, array.getArrayClassName(), array.getByteSize());
        } else if (object instanceof HeapClass type) {
            types.addInstance(node, Class.class.getName());
            late.add(() -> reach(type.readRecord().getClassLoaderId(), _ -> node));
        }
    }

    private void visitInstance(HeapInstance instance, ClassLayout layout, Node reached) {
        Node node = layout.is(THREAD_LOCAL_ENTRY) ? nodeOfThreadLocal(instance).orElse(reached) : reached;
        types.addInstance(node, layout.name());
        if (layout.is(DIRECT_BUFFER) && ownsMemory(instance)) {
            types.addDirect(
                    node, instance.get("java.nio.Buffer", "capacity").getValue().getAsInt());
        }
        reach(instance.getInstanceClassId(), _ -> node);
        classValues.entriesOf(instance).forEach(id -> reach(id, _ -> node));
        ByteBuffer values = ByteBuffer.wrap(instance.readRecord().getFieldValues());
        for (Slot slot : layout.slots()) {
            long id = values.getLong(slot.offset());
            if (id != 0 && slot.late()) {
                late.add(() -> reach(id, _ -> node));
            } else {
                reach(id, _ -> slot.inside() ? node : tree.enter(node, slot.link()));
            }
        }
    }

    /** A thread holds the value, but a developer knows it by the field with the {@code ThreadLocal}. */
    private Optional<Node> nodeOfThreadLocal(HeapInstance entry) {
        return Optional.ofNullable(
                        entry.get(ClassLayout.REFERENCE, "referent").getValue().getAsNonNullObjectId())
                .map(nodes::get);
    }

    /** False for a view of another buffer, and for a mapped file. */
    private static boolean ownsMemory(HeapInstance buffer) {
        return buffer.get(DIRECT_BUFFER, "att").getValue().isNullReference()
                && buffer.get("java.nio.MappedByteBuffer", "fd").getValue().isNullReference();
    }

    private ClassLayout layout(HeapInstance instance) {
        return layouts.computeIfAbsent(
                instance.getInstanceClassId(), _ -> ClassLayout.of(instance.getInstanceClass(), containers));
    }
}
