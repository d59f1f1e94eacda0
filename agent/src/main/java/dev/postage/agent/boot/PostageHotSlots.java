package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.Stable;

/**
 * Gives each slot that is used often a place in the threads' {@linkplain PostageBuffers buffers}. A place never changes, so
 * the JIT compiler treats it as a constant. Once all are taken, further slots stay on their pages. Thread-safe.
 */
public final class PostageHotSlots {
    /** The place of a slot that will never count anything. */
    static final short UNUSED = -1;

    /** Below the 5,000 calls after which C2 compiles a method, and above what most startup code reaches. */
    private static final int HOT_USES = 4_000;

    /** How much a use weighs once a service has started, because what runs then is likely to keep running. */
    private static final int SERVING_WEIGHT = 8;

    /** Classes with higher numbers have no hot slots. */
    static final int MOST_CLASSES = 1 << 16;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final PostageLock LOCK = new PostageLock();

    /** Whether this JVM has buffers at all. */
    @Stable
    public static boolean on;

    /** By place, the class number and the slot that it stands for. Read-only. */
    public static int[] classes;

    public static int[] slots;

    /** By class number and slot; 0 for none. */
    @Stable
    static short[][] places;

    /** By place, a small number for the {@linkplain PostageFastPath leaf} that has it; 0 for none. It never changes. */
    @Stable
    static short[] leaves;

    private static short leafCount;

    /** How often each slot was used before it got a place. A race only delays that. */
    private static short[][] uses;

    private static int next = PostageBuffers.BLOCKS;

    private PostageHotSlots() {}

    /** To be called before any class is instrumented, and after the {@link PostageLayout} has been measured. */
    public static void enable() {
        classes = new int[PostageBuffers.LENGTH];
        slots = new int[PostageBuffers.LENGTH];
        places = new short[MOST_CLASSES][];
        uses = new short[MOST_CLASSES][];
        leaves = new short[PostageBuffers.LENGTH];
        PostageBuffers.enable();
        on = true;
    }

    static void reserve(int classNumber, int size) {
        if (on && classNumber < MOST_CLASSES) {
            places[classNumber] = new short[size];
            uses[classNumber] = new short[size];
        }
    }

    /** Returns 0 if the slot has no place. */
    static int place(int classNumber, int slot) {
        return classNumber < MOST_CLASSES ? places[classNumber][slot] : 0;
    }

    /** Returns the number of the leaf with this place, or 0 if it has none yet and another thread is in the way. */
    static int numberLeaf(int place) {
        Thread self = Thread.currentThread();
        try {
            if (leaves[place] == 0 && LOCK.tryAcquire() && leaves[place] == 0) {
                leaves[place] = ++leafCount;
            }
            return leaves[place];
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }

    static void markUnused(int classNumber, int slot) {
        if (classNumber < MOST_CLASSES) {
            places[classNumber][slot] = UNUSED;
        }
    }

    /** Notes that something was added to a slot on a page. */
    static void used(int classNumber, int slot) {
        if (next < PostageBuffers.LENGTH && classNumber < MOST_CLASSES && places[classNumber][slot] == 0) {
            int sum = uses[classNumber][slot] + (PostageRequests.serving ? SERVING_WEIGHT : 1);
            if (sum < HOT_USES) {
                uses[classNumber][slot] = (short) sum;
            } else {
                assign(classNumber, slot);
            }
        }
    }

    private static void assign(int classNumber, int slot) {
        Thread self = Thread.currentThread();
        try {
            if (LOCK.tryAcquire() && next < PostageBuffers.LENGTH && places[classNumber][slot] == 0) {
                classes[next] = classNumber;
                slots[next] = slot;
                UNSAFE.fullFence();
                places[classNumber][slot] = (short) next++;
            }
        } finally {
            if (LOCK.holder == self) {
                LOCK.holder = null;
            }
        }
    }
}
