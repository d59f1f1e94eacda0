package dev.postage.report.measure.heap;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import kotlin.sequences.SequencesKt;
import shark.HeapGraph;
import shark.HeapObject.HeapClass;
import shark.HeapObject.HeapInstance;

/**
 * Finds the entries of each {@code ClassValue}. They hang from a field of their {@code Class}, which a dump leaves out, and a
 * developer knows them by the field with the {@code ClassValue} anyway.
 */
final class ClassValues {
    private static final String ENTRY = "java.lang.ClassValue$Entry";

    private final Map<Long, List<Long>> entries = new HashMap<>();

    ClassValues(HeapGraph graph) {
        HeapClass type = graph.findClassByName(ENTRY);
        if (type != null) {
            SequencesKt.asIterable(type.getDirectInstances()).forEach(this::add);
        }
    }

    private void add(HeapInstance entry) {
        // before JDK 25, the entry itself is the weak reference
        HeapInstance reference = follow(entry, ENTRY, "version").orElse(entry);
        follow(reference, ClassLayout.REFERENCE, "referent")
                .flatMap(version -> follow(version, "java.lang.ClassValue$Version", "classValue"))
                .ifPresent(owner -> entries.computeIfAbsent(owner.getObjectId(), _ -> new ArrayList<>())
                        .add(entry.getObjectId()));
    }

    private static Optional<HeapInstance> follow(HeapInstance from, String className, String name) {
        return Optional.ofNullable(from.get(className, name))
                .map(field -> field.getValue().getAsNonNullObjectId())
                .map(id -> from.getGraph().findObjectByIdOrNull(id))
                .map(object -> object.getAsInstance());
    }

    /** The IDs of the entries; empty for any object but a {@code ClassValue}. */
    List<Long> entriesOf(HeapInstance object) {
        return entries.getOrDefault(object.getObjectId(), List.of());
    }
}
