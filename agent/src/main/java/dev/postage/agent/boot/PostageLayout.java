package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.ForceInline;
import jdk.internal.vm.annotation.Stable;

/** How this JVM lays out objects in memory. The agent fills in the public fields before counting begins. */
public final class PostageLayout {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    /** Offsets of two fields of {@code MemberName}, through which method handles call their targets. */
    private static final long MEMBER_CLASS = memberNameOffset("clazz");

    private static final long MEMBER_FLAGS = memberNameOffset("flags");
    private static final int CONSTRUCTOR_FLAG = 0x20000;

    /** Size of an array's header in bytes, by {@code newarray} type code; index 1 is for arrays of references. */
    @Stable
    public static int[] arrayBase = new int[12];

    /** Log2 of an element's size in bytes, with the same indexes as {@link #arrayBase}. */
    @Stable
    public static int[] arrayShift = new int[12];

    /** Objects start at multiples of this many bytes, a power of two. */
    public static int alignment = 8;

    /** The offset of the 32 bits of a header that hold the class pointer. If it were a constant, C2 would read them with a native call. */
    public static long classOffset = 8;

    private PostageLayout() {}

    /** Returns the size of an array in bytes; {@code type} is an index of {@link #arrayBase}. */
    @ForceInline
    public static long arrayBytes(int length, int type) {
        long bytes = arrayBase[type] + ((long) length << arrayShift[type]);
        return (bytes + alignment - 1) & -alignment;
    }

    /** Returns the size of an object in bytes. The most common arrays are computed, which is faster than asking the JVM. */
    public static long size(Object object) {
        if (object instanceof Object[] references) {
            return arrayBytes(references.length, 1);
        }
        return object instanceof byte[] bytes ? arrayBytes(bytes.length, 8) : PostageThreads.hooks.size(object);
    }

    /**
     * Allocates an instance without running a constructor, so that its size can be measured.
     *
     * @throws InstantiationException if the class is abstract
     */
    public static Object blankInstance(Class<?> type) throws InstantiationException {
        return UNSAFE.allocateInstance(type);
    }

    /** Whether {@link #blankInstance} can return at once, without waiting for a static initialiser. */
    public static boolean isInitialized(Class<?> type) {
        return !UNSAFE.shouldBeInitialized(type);
    }

    /** Returns the offset in bytes of an instance field that the class declares. */
    public static long fieldOffset(Class<?> declaring, String field) {
        return UNSAFE.objectFieldOffset(declaring, field);
    }

    /** Whether a {@code MemberName} refers to {@code Object.<init>}. Its getters are instrumented, so they can't be used. */
    static boolean isObjectConstructor(Object member) {
        return UNSAFE.getReference(member, MEMBER_CLASS) == Object.class
                && (UNSAFE.getInt(member, MEMBER_FLAGS) & CONSTRUCTOR_FLAG) != 0;
    }

    private static long memberNameOffset(String field) {
        try {
            return UNSAFE.objectFieldOffset(Class.forName("java.lang.invoke.MemberName"), field);
        } catch (ClassNotFoundException e) {
            throw new NoClassDefFoundError(e.getMessage());
        }
    }
}
