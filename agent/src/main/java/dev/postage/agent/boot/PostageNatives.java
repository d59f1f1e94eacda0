package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/** Counts the calls for which only the running program shows whether they reach a native method. */
public final class PostageNatives {
    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long MEMBER_FLAGS = offset("java.lang.invoke.MemberName", "flags");
    private static final long METHOD_MODIFIERS = offset("java.lang.reflect.Method", "modifiers");
    private static final long METHOD_CLASS = offset("java.lang.reflect.Method", "clazz");
    private static final int FINAL = 0x10;
    private static final int NATIVE = 0x100;
    private static final int BUCKETS = 1 << 13;

    /** The keys of the native methods that are loaded, by their lowest bits. Most buckets are null. */
    private static final long[][] KEYS = new long[BUCKETS][];

    /** Whether a method handle for a native method exists. Until then, calls through handles need no check. */
    private static boolean hasHandles;

    private PostageNatives() {}

    /** Registers a native method, before its class is defined. The caller is muted, and excludes other callers. */
    public static void register(long key) {
        long[] before = KEYS[(int) key & BUCKETS - 1];
        if (before != null && contains(before, key)) {
            return;
        }
        long[] more = new long[before == null ? 1 : before.length + 1];
        for (int i = 1; i < more.length; i++) {
            more[i] = before[i - 1];
        }
        more[0] = key;
        UNSAFE.fullFence();
        KEYS[(int) key & BUCKETS - 1] = more;
    }

    /** Counts a call if the method with this key is native. Its class must be loaded. */
    @ForceInline
    public static void calling(long key, long[] counts, int slot) {
        long[] keys = KEYS[(int) key & BUCKETS - 1];
        if (keys != null && contains(keys, key)) {
            counts[slot]++;
        }
    }

    /** Counts a call if the method with this key is native, in a JVM with buffers. */
    @DontInline
    public static void calling(long key, int classNumber, int slot) {
        if (isNative(key)) {
            PostageCounters.add(1, classNumber, slot);
        }
    }

    /**
     * Counts a native call in a slot whose calls all reach one method. If that method is not native, the JIT compiler
     * drops the check.
     */
    public static void callingResolved(long key, int classNumber, int slot) {
        int place = PostageHotSlots.place(classNumber, slot);
        if (place > 0) {
            PostageCounters.add(1, classNumber, slot);
        } else if (place != PostageHotSlots.UNUSED) {
            checkResolved(key, classNumber, slot);
        }
    }

    @DontInline
    private static void checkResolved(long key, int classNumber, int slot) {
        if (isNative(key)) {
            PostageCounters.add(1, classNumber, slot);
        } else {
            PostageHotSlots.markUnused(classNumber, slot);
        }
    }

    private static boolean isNative(long key) {
        long[] keys = KEYS[(int) key & BUCKETS - 1];
        return keys != null && contains(keys, key);
    }

    @DontInline
    private static boolean contains(long[] keys, long key) {
        for (int i = 0; i < keys.length; i++) {
            if (keys[i] == key) {
                return true;
            }
        }
        return false;
    }

    /** The thread is about to call {@code hashCode} or {@code clone}, which are native unless they are overridden. */
    public static void dispatching() {
        PostageThreads.known().reachedNativeMethod = true;
    }

    /** An override of one of these methods returns. */
    public static void overridden() {
        PostageThreads.known().reachedNativeMethod = false;
    }

    /** Counts the call that {@link #dispatching} announced, unless an override has handled it. */
    public static void dispatched(long[] counts, int slot) {
        if (PostageThreads.known().reachedNativeMethod) {
            counts[slot]++;
        }
    }

    /** Counts the call that {@link #dispatching} announced, in a JVM with buffers. */
    public static void dispatched(int classNumber, int slot) {
        PostageCounters.add(PostageThreads.known().reachedNativeMethod ? 1 : 0, classNumber, slot);
    }

    /** Notes that a method handle is being created for this {@code MemberName}. */
    public static void handleCreated(Object member) {
        if (!hasHandles && isNative(member)) {
            hasHandles = true;
        }
    }

    /** Counts the call of a {@code MemberName} by a method handle, if the method is native. */
    public static void linking(Object member, long[] counts, int slot) {
        if (hasHandles && isNative(member)) {
            counts[slot]++;
        }
    }

    /** Counts a method handle's call of a native method, in a JVM with buffers. */
    public static void linking(Object member, int classNumber, int slot) {
        if (hasHandles && isNative(member)) {
            PostageCounters.add(1, classNumber, slot);
        }
    }

    /** Counts the call of a {@code Method} by the JVM, if it is native and not one of {@code Object}'s overridable ones. */
    public static void reflecting(Object method, long[] counts, int slot) {
        int modifiers = UNSAFE.getInt(method, METHOD_MODIFIERS);
        if ((modifiers & NATIVE) != 0
                && ((modifiers & FINAL) != 0 || UNSAFE.getReference(method, METHOD_CLASS) != Object.class)) {
            counts[slot]++;
        }
    }

    private static boolean isNative(Object member) {
        return member != null && (UNSAFE.getInt(member, MEMBER_FLAGS) & NATIVE) != 0;
    }

    private static long offset(String className, String field) {
        try {
            return UNSAFE.objectFieldOffset(Class.forName(className), field);
        } catch (ClassNotFoundException e) {
            throw new NoClassDefFoundError(e.getMessage());
        }
    }
}
