package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Counts allocations whose size is only known at run time: arrays, clones and objects created by native code. Such a site
 * has two slots, one for objects and the next for bytes. A plain {@code new} needs no call, because its size is fixed.
 *
 * <p>Most methods have two overloads. Instrumented code passes its class number when counting by method, and the
 * counters of its {@linkplain PostagePaths call path} when counting by path.
 */
public final class PostageAllocations {
    private PostageAllocations() {}

    /** Counts a new one-dimensional array; {@code type} is an index of {@link PostageLayout#arrayBase}. */
    @ForceInline
    public static void array(int length, long[] counts, int slot, int type) {
        counts[slot]++;
        counts[slot + 1] += PostageLayout.arrayBytes(length, type);
        if (PostageMessages.watching) {
            PostageMessages.mayHaveAllocated();
        }
    }

    /** Counts a new one-dimensional array in a JVM with buffers. */
    @DontInline
    public static void array(int length, int classNumber, int slot, int type) {
        PostageCounters.add(1, classNumber, slot);
        PostageCounters.add(PostageLayout.arrayBytes(length, type), classNumber, slot + 1);
    }

    /** Counts an object whose type the allocation site knows; does nothing for null. */
    @DontInline
    public static void object(Object made, int classNumber, int slot) {
        if (made != null) {
            count(PostageLayout.size(made), classNumber, slot);
        }
    }

    /** Counts an object whose type the allocation site knows; does nothing for null. */
    public static void object(Object made, long[] counts, int slot) {
        if (made != null) {
            counts[slot]++;
            counts[slot + 1] += PostageLayout.size(made);
        }
    }

    /** Counts the result of a method that returns either a new array or the {@code given} one. */
    public static void objectUnless(Object made, Object given, int classNumber, int slot) {
        if (made != given) {
            object(made, classNumber, slot);
        }
    }

    /** Counts the result of a method that returns either a new array or the {@code given} one. */
    public static void objectUnless(Object made, Object given, long[] counts, int slot) {
        if (made != given) {
            object(made, counts, slot);
        }
    }

    /** Counts a new multidimensional array and all the arrays in it. */
    public static void arrays(Object made, int classNumber, int slot) {
        object(made, classNumber, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                arrays(parts[i], classNumber, slot);
            }
        }
    }

    /** Counts a new multidimensional array and all the arrays in it. */
    public static void arrays(Object made, long[] counts, int slot) {
        object(made, counts, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                arrays(parts[i], counts, slot);
            }
        }
    }

    /** Counts an object of a type that is only known at run time, both for the site and for that type. */
    @DontInline
    public static void instance(Object made, int classNumber, int slot) {
        if (made != null) {
            count(PostageTypes.count(made), classNumber, slot);
        }
    }

    /** Counts an object of a type that is only known at run time, both for the site and in a child node for that type. */
    public static void instance(Object made, long[] counts, int slot) {
        if (made == null || counts[0] == 0) {
            return;
        }
        PostagePathTracker paths = PostageThreads.current().pathTracker;
        if (paths == null) {
            return;
        }
        PostageType type = PostageTypes.of(made);
        long bytes = type.bytesOf(made);
        counts[slot]++;
        counts[slot + 1] += bytes;
        long[] ofType = paths.leafCounters(counts, type.number);
        ofType[1]++;
        ofType[2] += bytes;
    }

    /** Counts an array created by reflection and all the arrays in it. */
    public static void instances(Object made, int classNumber, int slot) {
        instance(made, classNumber, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                instances(parts[i], classNumber, slot);
            }
        }
    }

    /** Counts an array created by reflection and all the arrays in it. */
    public static void instances(Object made, long[] counts, int slot) {
        instance(made, counts, slot);
        if (made instanceof Object[] parts) {
            for (int i = 0; i < parts.length; i++) {
                instances(parts[i], counts, slot);
            }
        }
    }

    /**
     * Counts the copy that {@code clone()} is about to make. An override of that method counts its own allocations.
     *
     * @param from the class at which the method lookup starts; null for the class of {@code original}
     */
    public static void cloning(Object original, Class<?> from, int classNumber, int slot) {
        if (usesObjectClone(original, from)) {
            instance(original, classNumber, slot);
        }
    }

    /** Like {@link #cloning(Object, Class, int, int)}, when counting by path. */
    public static void cloning(Object original, Class<?> from, long[] counts, int slot) {
        if (usesObjectClone(original, from)) {
            instance(original, counts, slot);
        }
    }

    /** Like {@link #cloning(Object, Class, int, int)}, for class files that are too old for class constants. */
    public static void cloning(Object original, String from, int classNumber, int slot) {
        Class<?> found = superclassNamed(original, from);
        if (found != null) {
            cloning(original, found, classNumber, slot);
        }
    }

    /** Like {@link #cloning(Object, String, int, int)}, when counting by path. */
    public static void cloning(Object original, String from, long[] counts, int slot) {
        Class<?> found = superclassNamed(original, from);
        if (found != null) {
            cloning(original, found, counts, slot);
        }
    }

    /** Makes the object escape, so that the JIT compiler can't eliminate its allocation. */
    @DontInline
    public static void escape(Object object) {}

    /** Counts one object in a slot, and its size in the next. */
    static void count(long bytes, int classNumber, int slot) {
        if (PostageHotSlots.on) {
            PostageCounters.add(1, classNumber, slot);
            PostageCounters.add(bytes, classNumber, slot + 1);
        } else {
            long[] page = PostageCounters.page(classNumber);
            page[slot]++;
            page[slot + 1] += bytes;
            if (PostageMessages.watching) {
                PostageMessages.mayHaveAllocated();
            }
        }
    }

    private static boolean usesObjectClone(Object original, Class<?> from) {
        if (!(original instanceof Cloneable)) {
            return false;
        }
        PostageThread state = PostageThreads.mute();
        try {
            return PostageThreads.hooks.usesObjectClone(from == null ? original.getClass() : from);
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Returns the object's class or superclass with this name, or null if there is none. */
    private static Class<?> superclassNamed(Object original, String name) {
        PostageThread state = PostageThreads.mute();
        try {
            for (Class<?> type = original == null ? null : original.getClass();
                    type != null;
                    type = type.getSuperclass()) {
                if (type.getName().equals(name)) {
                    return type;
                }
            }
            return null;
        } finally {
            PostageThreads.unmute(state);
        }
    }
}
