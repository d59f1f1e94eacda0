package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;

/**
 * Gives instrumented code the counters it adds to. Every instrumented class has a number, and each of its methods and
 * allocation sites has a slot. A thread has one array of slots, called a page, for each class it has run.
 */
public final class PostageCounters {
    /** Whether the work under shared locks goes uncounted; to be set before counting begins. */
    public static boolean skipsSections;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long BUFFERED_THREAD = UNSAFE.objectFieldOffset(PostageThread.class, "bufferedThread");
    private static final long UNSIGNED = 0xFFFFFFFFL;

    private PostageCounters() {}

    /** Returns the current thread's page for a class. */
    public static long[] page(int classNumber) {
        PostageThread state = PostageThreads.current();
        long[] page = state.counterPages[classNumber];
        return page == null ? PostagePages.open(state, classNumber) : page;
    }

    /**
     * Returns that page to a method that is being entered. Not inlined: in a run of a few thousand messages, C1 would
     * spend more time compiling it into every instrumented method than all the calls take.
     *
     * @param method the slot of the method's instructions
     */
    @DontInline
    public static long[] enter(int classNumber, int method) {
        PostageThread state = PostageThreads.last;
        // the fast path of current(), repeated here to save the interpreter a call
        if (state.thread != Thread.currentThread()) {
            state = PostageThreads.current();
        }
        long[] page = state.counterPages[classNumber];
        if (page == null) {
            page = PostagePages.open(state, classNumber);
        }
        if (state.criticalSection != null && !state.criticalSection.hasEntered(classNumber, method)) {
            state.criticalSection.enters(classNumber, page, method);
        }
        if (PostageMessages.watching) {
            PostageMessages.mayHaveAllocated();
        }
        return page;
    }

    /**
     * Like {@link #enter}, for unbuffered methods in JVMs that compile in the background, where inlining pays off. It is
     * just too long for C1 to inline, and C2 inlines it where it is hot; forcing it would double their work in a test run.
     */
    public static long[] enterInline(int classNumber, int method) {
        Thread thread = Thread.currentThread();
        PostageThread state = PostageThreads.RECENT[PostageThreads.recentIndex(thread)];
        long[] page = state.thread == thread ? state.counterPages[classNumber] : null;
        if (page == null || (state.criticalSection != null && !state.criticalSection.hasEntered(classNumber, method))) {
            page = enter(classNumber, method);
        }
        if (PostageHotSlots.on) {
            page[0] = PostagePages.ALL_MARKED;
        }
        return page;
    }

    /**
     * Adds an unsigned amount to a slot, in a JVM with {@linkplain PostageBuffers buffers}. It is too long for C1 to inline. Where C2
     * does, the place is a constant, and no call remains as long as every thread has found its buffer here.
     *
     * <p>C2 compiles this thousands of times, and each helper, null check or bounds check would delay the program's warm-up. All buffers
     * have room for all places.
     */
    public static void add(int amount, int classNumber, int slot) {
        int place = classNumber < PostageHotSlots.MOST_CLASSES ? PostageHotSlots.places[classNumber][slot] : 0;
        if (place > 0) {
            Thread thread = Thread.currentThread();
            int id = (int) UNSAFE.getLong(thread, PostageThreadTable.THREAD_ID);
            PostageThread state = PostageThreads.RECENT[id & PostageThreads.RECENT.length - 1];
            if (UNSAFE.getReference(state, BUFFERED_THREAD) == thread) {
                long[] buffer = state.buffer;
                UNSAFE.putLong(
                        buffer, PostageBuffers.base + (long) Long.BYTES * (place >> PostageBuffers.BLOCK_BITS), 1);
                long offset = PostageBuffers.base + (long) Long.BYTES * place;
                UNSAFE.putLong(buffer, offset, UNSAFE.getLong(buffer, offset) + (amount & UNSIGNED));
                if (PostageMethodCosts.on) {
                    PostageMethodCosts.counted(state.methodMeter, amount & UNSIGNED, classNumber, slot);
                }
                return;
            }
        }
        addToPage(amount & UNSIGNED, classNumber, slot);
    }

    /** Adds an amount of any size to a slot, in a JVM with buffers. */
    public static void add(long amount, int classNumber, int slot) {
        if (amount >>> Integer.SIZE == 0) {
            add((int) amount, classNumber, slot);
        } else {
            addToPage(amount, classNumber, slot);
        }
    }

    /** Looks up the current thread's counters, so that {@link #add} finds them at the first try. */
    @DontInline
    public static void introduceThread() {
        var unused = PostageThreads.current();
    }

    @DontInline
    private static void addToPage(long amount, int classNumber, int slot) {
        PostageHotSlots.used(classNumber, slot);
        pageFor(classNumber, slot)[slot] += amount;
        if (PostageMethodCosts.on) {
            PostageMethodCosts.counted(PostageThreads.current().methodMeter, amount, classNumber, slot);
        }
    }

    /**
     * Does all that a buffered method needs when an exception leaves it, and returns the exception to rethrow. C2
     * compiles even unused handlers.
     */
    @DontInline
    public static Throwable unwinds(Throwable thrown, int instructions, int classNumber, int slot) {
        PostageInvocations.unwinds(thrown);
        try {
            PostageFastPath.interrupt();
            add(instructions, classNumber, slot);
            PostageMethodCosts.unwinds();
        } catch (OutOfMemoryError noRoomForPage) {
            // the method must still report the end of its test, task or thread
            return noRoomForPage;
        }
        return thrown;
    }

    /** In a JVM with buffers, returns the current thread's page to a caller that may add to this one slot of it. */
    @DontInline
    public static long[] pageFor(int classNumber, int slot) {
        return PostagePages.marked(page(classNumber), slot);
    }

    /** Like {@link #linking(Object, long[], int)}, in a JVM with buffers. */
    public static void linking(Object member, int classNumber, int slot) {
        if (PostageLayout.isObjectConstructor(member)) {
            add(1, classNumber, slot);
        }
    }

    /** Counts the single instruction of the uninstrumented {@code Object.<init>} if a method handle is about to call it. */
    public static void linking(Object member, long[] page, int slot) {
        if (PostageLayout.isObjectConstructor(member)) {
            page[slot]++;
        }
    }

    /** Stops counting on the current thread until {@link #unmutes}. Calls nest. */
    public static void mutes() {
        PostageThreads.silence();
    }

    /** Undoes one call of {@link #mutes}. */
    public static void unmutes() {
        PostageThreads.endSilence();
    }
}
