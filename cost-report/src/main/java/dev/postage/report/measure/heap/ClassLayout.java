package dev.postage.report.measure.heap;

import dev.postage.report.cost.Leaks.Kind;
import dev.postage.report.cost.Leaks.Link;
import dev.postage.report.runs.GeneratedClassNames;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import shark.HeapObject.HeapClass;
import shark.HprofRecord.HeapDumpRecord.ObjectRecord.ClassDumpRecord.FieldRecord;
import shark.PrimitiveType;

/**
 * Where the instances of a class have their references in a dump, and how a walk treats them.
 *
 * @param name without the numbers of a generated class
 * @param hierarchy the names of the class and its superclasses
 * @param ofPostage whether the instances are the agent's or the test harness's
 */
record ClassLayout(String name, Set<String> hierarchy, List<Slot> slots, boolean ofPostage) {
    static final String REFERENCE = "java.lang.ref.Reference";

    /**
     * A field that keeps its value alive.
     *
     * @param offset in the instance's record, in bytes
     * @param inside whether it belongs to the insides of a container
     * @param late whether any other reference to the same object is a better explanation
     */
    record Slot(int offset, Link link, boolean inside, boolean late) {}

    static ClassLayout of(HeapClass type, Containers containers) {
        List<Slot> slots = new ArrayList<>();
        Set<String> hierarchy = new HashSet<>();
        int offset = 0;
        for (HeapClass declaring = type; declaring != null; declaring = declaring.getSuperclass()) {
            String name = GeneratedClassNames.normalised(declaring.getName());
            hierarchy.add(name);
            boolean inside = containers.contains(name);
            for (FieldRecord field : declaring.readRecordFields()) {
                Link link = new Link(Kind.FIELD, name, declaring.instanceFieldName(field));
                if (field.getType() == PrimitiveType.REFERENCE_HPROF_TYPE && keepsAlive(link, hierarchy)) {
                    slots.add(new Slot(offset, link, inside, isLate(link)));
                }
                offset += PrimitiveType.Companion.getByteSizeByHprofType().getOrDefault(field.getType(), Long.BYTES);
            }
        }
        return new ClassLayout(
                GeneratedClassNames.normalised(type.getName()), hierarchy, slots, Containers.isPostage(type.getName()));
    }

    boolean is(String className) {
        return hierarchy.contains(className);
    }

    private static boolean keepsAlive(Link link, Set<String> hierarchy) {
        boolean weak = link.name().equals("referent") && !hierarchy.contains("java.lang.ref.SoftReference");
        return !(link.className().equals(REFERENCE) && (weak || link.name().equals("discovered")));
    }

    /** Soft references, and the lists through which each cleaner leads to all others. */
    private static boolean isLate(Link link) {
        return link.className().equals(REFERENCE)
                || ((link.className().startsWith("jdk.internal.ref.")
                                || link.className().startsWith("java.nio.BufferCleaner"))
                        && !Set.of("thunk", "action").contains(link.name()));
    }
}
