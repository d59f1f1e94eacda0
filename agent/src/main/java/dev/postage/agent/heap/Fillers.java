package dev.postage.agent.heap;

import dev.postage.agent.counts.LiveMemory.Size;
import java.util.Map;

/**
 * Keeps filler objects out of a histogram. A full collection may leave gaps in the old generation to save time, and fills them with
 * dummy objects. From JDK 19 on they have types of their own. Before that, they are plain {@code int[]} and {@code Object}, so for
 * those types the smallest of several histograms counts.
 */
final class Fillers {
    /** The serial collector leaves no gaps in one of this many full collections ({@code MarkSweepAlwaysCompactCount}). */
    static final int FULL_CYCLE = 4;

    private static final String INTS = "[I";
    private static final String OBJECT = "java.lang.Object";

    private Size ints;
    private Size objects;
    private boolean intsFreed;

    /** Whether this JVM's fillers look like the program's objects. */
    static boolean areDisguised() {
        return Runtime.version().feature() < 19;
    }

    /** Whether a type is one that the JVM only uses for fillers. */
    static boolean isFiller(String type) {
        return type.contains("jdk.internal.vm.Filler");
    }

    /** Takes the next histogram into account. */
    void add(ClassHistogram histogram) {
        Size now = histogram.ofBaseClass(INTS);
        intsFreed |= ints != null && now.objects() < ints.objects();
        ints = smaller(ints, now);
        objects = smaller(objects, histogram.ofBaseClass(OBJECT));
    }

    /** Whether the first histogram had an {@code int[]} that was waiting for cleanup, and so is no better than the next. */
    boolean intsFreed() {
        return intsFreed;
    }

    /** Corrects the sizes of the last histogram. */
    void removeFrom(Map<String, Size> sizes) {
        if (ints != null) {
            sizes.put(INTS, ints);
            sizes.put(OBJECT, objects);
        }
    }

    private static Size smaller(Size known, Size next) {
        return known == null || next.bytes() < known.bytes() ? next : known;
    }
}
