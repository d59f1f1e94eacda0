package dev.postage.agent.boot;

import static dev.postage.agent.boot.PostageMethodMeter.CALL_SITE;
import static dev.postage.agent.boot.PostageMethodMeter.FLAG_BITS;
import static dev.postage.agent.boot.PostageMethodMeter.ONE_TIME_STEPS_OF_FIRST_USE;
import static dev.postage.agent.boot.PostageMethodMeter.OUTERMOST;
import static dev.postage.agent.boot.PostageMethodMeter.SCAFFOLDING;
import static dev.postage.agent.boot.PostageMethodMeter.TIMED;
import static dev.postage.agent.boot.PostageMethodMeter.TOTALS;
import static dev.postage.agent.boot.PostageMethodMeter.isExclusive;
import static dev.postage.agent.boot.PostageMethodRows.ARRAY_BYTES;
import static dev.postage.agent.boot.PostageMethodRows.CALLS;
import static dev.postage.agent.boot.PostageMethodRows.DEFERRED;
import static dev.postage.agent.boot.PostageMethodRows.DEPTH;
import static dev.postage.agent.boot.PostageMethodRows.INSTRUCTIONS;
import static dev.postage.agent.boot.PostageMethodRows.OBJECTS;
import static dev.postage.agent.boot.PostageMethodRows.OWN;
import static dev.postage.agent.boot.PostageMethodRows.TALLIED_CALLS;
import static dev.postage.agent.boot.PostageMethodRows.TALLIED_INSTRUCTIONS;
import static dev.postage.agent.boot.PostageMethodRows.TALLY_WIDTH;
import static dev.postage.agent.boot.PostageMethodRows.WIDTH;

import jdk.internal.misc.Unsafe;
import jdk.internal.vm.annotation.DontInline;
import jdk.internal.vm.annotation.ForceInline;

/**
 * Meters the usual call, which leads from production work into the main code and returns. It has the same effect on a
 * {@link PostageMethodMeter} as {@link PostageMethodCosts}, which gets all other calls. Each method here decides that
 * first and then calls nothing, so that compiled code saves no registers.
 *
 * <p>A <em>leaf</em> calls and allocates nothing, except in order to throw. Its cost is then its own instructions,
 * which go to its {@linkplain PostageMethodRows#tallies tally} without a frame. Other code can still run inside it: the
 * JVM may load a class, or construct an exception. Such code first calls {@link #interrupt}, and so does a leaf that is
 * about to throw. The leaf then gets its frame after all. This assumes that such code is counted. If an excluded
 * class's initialiser calls the JDK, only the leaf's caller is charged for that.
 */
public final class PostageFastPath {
    /** Whether all calls take the plain path, so that a test can compare the two. */
    public static boolean off;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();
    private static final long UNSIGNED = 0xFFFFFFFFL;

    private PostageFastPath() {}

    /** As {@link PostageMethodCosts#begins(int, int, String)}. */
    @DontInline
    public static void begins(int classNumber, int number, String name) {
        if (!push(recentMeter(), classNumber, number, CALLS, 0) && !needsNoMeter(recentState())) {
            PostageMethodCosts.begins(classNumber, number, name);
        }
    }

    /** As {@link PostageMethodCosts#lambdaBegins}. */
    @DontInline
    public static void lambdaBegins(int classNumber, int number, String name) {
        if (!push(recentMeter(), classNumber, number, DEFERRED, 0) && !needsNoMeter(recentState())) {
            PostageMethodCosts.lambdaBegins(classNumber, number, name);
        }
    }

    /** As {@link PostageMethodCosts#callBegins}. */
    @DontInline
    public static void callBegins(int classNumber, int number, String name) {
        PostageMethodMeter meter = recentMeter();
        if (meter == null || meter.topHas(CALL_SITE) || !push(meter, classNumber, number, CALLS, CALL_SITE)) {
            PostageMethodCosts.callBegins(classNumber, number, name);
        }
    }

    /** That call returns. */
    @DontInline
    public static void callReturns(int classNumber, int number) {
        if (!pop(recentMeter(), classNumber, number, 0)) {
            PostageMethodCosts.ends(classNumber, number, false);
        }
    }

    /** A method or lambda returns. This also does the work of {@link PostageCounters#add(int, int, int)} for it. */
    @DontInline
    public static void returns(int instructions, int classNumber, int slot, int number) {
        int place = PostageHotSlots.place(classNumber, slot);
        PostageThread state = recentState();
        if (place > 0
                && state.bufferedThread == Thread.currentThread()
                && (pop(state.methodMeter, classNumber, number, instructions & UNSIGNED) || needsNoMeter(state))) {
            addToBuffer(state.buffer, place, instructions & UNSIGNED);
        } else {
            returnsSlowly(instructions, classNumber, slot, number);
        }
    }

    /**
     * A leaf begins. C2 inlines this and {@link #leafReturns}, whose other arguments are constants.
     *
     * @return what to pass to that method; null if the leaf has got a frame
     */
    public static PostageThread leafBegins(int classNumber, int number, String name, int slot) {
        int tally = TALLY_WIDTH * PostageHotSlots.leaves[PostageHotSlots.place(classNumber, slot)];
        PostageThread state = recentState();
        PostageMethodMeter meter = state.methodMeter;
        if (tally > 0 && state.bufferedThread == Thread.currentThread() && meter != null && meter.leaf == 0) {
            int row = tally < meter.tallies.length ? (int) cell(meter.tallies, tally) : 0;
            if (row != 0 && !(PostageMethodCosts.byLine && hasWorked(meter))) {
                meter.leaf = row;
                return state;
            }
        }
        if (needsNoMeter(state)) {
            return state;
        }
        leafBeginsWithFrame(classNumber, number, name);
        return null;
    }

    /** As {@link #returns}, for a leaf. */
    public static void leafReturns(int instructions, int classNumber, int slot, int number, PostageThread state) {
        int place = PostageHotSlots.place(classNumber, slot);
        PostageMethodMeter meter = state == null ? null : state.methodMeter;
        long amount = instructions & UNSIGNED;
        if (meter == null && state != null && place > 0 && state.buffer != null) {
            addToBuffer(state.buffer, place, amount);
            return;
        }
        if (meter == null || meter.leaf <= 0) {
            leafReturnsWithFrame(instructions, classNumber, slot, number);
            return;
        }
        int tally = TALLY_WIDTH * PostageHotSlots.leaves[place];
        addToBuffer(state.buffer, place, amount);
        add(meter.tallies, tally + TALLIED_CALLS, 1);
        add(meter.tallies, tally + TALLIED_INSTRUCTIONS, amount);
        meter.instructions += amount;
        meter.leaf = 0;
        if (PostageMethodCosts.byLine) {
            meter.starts[meter.top * TOTALS] += meter.topHas(CALL_SITE) ? amount : 0;
        }
    }

    /** Work is about to be counted that may be inside a leaf. */
    @DontInline
    public static void interrupt() {
        PostageMethodMeter meter = PostageMethodCosts.on ? PostageThreads.current().methodMeter : null;
        if (meter != null) {
            meter.openLeaf();
        }
    }

    @DontInline
    private static void leafBeginsWithFrame(int classNumber, int number, String name) {
        begins(classNumber, number, name);
        PostageMethodMeter meter = PostageThreads.current().methodMeter;
        if (meter != null) {
            meter.closeTally(meter.find(classNumber, number));
        }
    }

    @DontInline
    private static void leafReturnsWithFrame(int instructions, int classNumber, int slot, int number) {
        returns(instructions, classNumber, slot, number);
        PostageThread state = PostageThreads.current();
        int place = PostageHotSlots.place(classNumber, slot);
        PostageMethodMeter meter = state.methodMeter;
        if (place > 0 && meter != null && meter.leaf == 0 && state.bufferedThread == Thread.currentThread()) {
            meter.openTally(meter.find(classNumber, number), PostageHotSlots.numberLeaf(place));
        }
    }

    @DontInline
    private static void returnsSlowly(int instructions, int classNumber, int slot, int number) {
        interrupt();
        PostageCounters.add(instructions, classNumber, slot);
        PostageMethodCosts.ends(classNumber, number, false);
    }

    /** The most recently used state in the current thread's slot, which may be another thread's. */
    @ForceInline
    private static PostageThread recentState() {
        return PostageThreads.RECENT[PostageThreads.recentIndex(Thread.currentThread())];
    }

    /** The current thread's meter; null if it has none, or if finding it would take a search. */
    @ForceInline
    private static PostageMethodMeter recentMeter() {
        PostageThread state = recentState();
        return state.thread == Thread.currentThread() ? state.methodMeter : null;
    }

    /** Whether a state is the current thread's, in one-time work. Any other work is given a meter. */
    @ForceInline
    private static boolean needsNoMeter(PostageThread state) {
        return state.methodMeter == null && state.sheet != null && state.thread == Thread.currentThread();
    }

    @ForceInline
    private static void addToBuffer(long[] buffer, int place, long amount) {
        UNSAFE.putLong(buffer, PostageBuffers.base + (long) Long.BYTES * (place >> PostageBuffers.BLOCK_BITS), 1);
        add(buffer, place, amount);
    }

    /** Has no bounds check. Tallies only grow, and all buffers have room for all places. */
    @ForceInline
    private static long cell(long[] array, int index) {
        return UNSAFE.getLong(array, PostageBuffers.base + (long) Long.BYTES * index);
    }

    @ForceInline
    private static void add(long[] array, int index, long amount) {
        UNSAFE.putLong(array, PostageBuffers.base + (long) Long.BYTES * index, cell(array, index) + amount);
    }

    /** Returns false, and changes nothing, if the call needs the plain path. */
    @ForceInline
    private static boolean push(PostageMethodMeter meter, int classNumber, int number, int counted, int flags) {
        int row = meter != null && meter.leaf == 0 ? meter.find(classNumber, number) : 0;
        if (row == 0 || meter.top + 1 == meter.stack.length) {
            return false;
        }
        int caller = meter.top;
        if (isExclusive(meter.stack[caller])) {
            if (!hasOrdinaryCost(meter)) {
                return false;
            }
            charge(meter);
        }

        meter.startCharging(caller + 1, row);

        // no calls from here on: a stack overflow would leave the row's depth without its frame
        int outermost = meter.cells[row + DEPTH]++ == 0 ? 1 : 0;
        meter.cells[row + counted] += outermost;
        meter.stack[caller + 1] = row << FLAG_BITS | flags | outermost * OUTERMOST;
        meter.top = caller + 1;
        meter.message += caller == meter.otherFrames ? 1 : 0;

        return true;
    }

    /**
     * Ends a call. Returns false, and changes nothing, if the call needs the plain path.
     *
     * @param own the call's own instructions that have not been counted yet
     */
    @ForceInline
    private static boolean pop(PostageMethodMeter meter, int classNumber, int number, long own) {
        if (meter == null || meter.leaf != 0 || meter.top == 1 || !hasOrdinaryCost(meter)) {
            return false;
        }
        int caller = meter.top - 1;
        int frame = meter.stack[caller + 1];
        int row = frame >> FLAG_BITS;
        if (meter.keys[row / WIDTH] != ((long) classNumber << Integer.SIZE | number)
                || (meter.stack[caller] & (SCAFFOLDING | TIMED)) != 0) {
            return false;
        }

        meter.instructions += own;
        if (PostageMethodCosts.byLine && meter.ofSlice) {
            meter.cells[row + OWN] += own;
        }
        if ((frame & OUTERMOST) != 0 || isExclusive(frame)) {
            charge(meter);
        }
        meter.cells[row + DEPTH]--;
        meter.top = caller;

        if (isExclusive(meter.stack[caller])) {
            meter.startCharging(caller, meter.stack[caller] >> FLAG_BITS);
        }

        return true;
    }

    /** Whether the frame on top is only charged for instructions, objects and arrays, and is not a first use. */
    @ForceInline
    private static boolean hasOrdinaryCost(PostageMethodMeter meter) {
        return meter.top > meter.framesWithRare
                && !(isExclusive(meter.stack[meter.top]) && meter.oneTimeSteps >= ONE_TIME_STEPS_OF_FIRST_USE);
    }

    /** Whether a call is on top, and anything has happened since it began to be charged. */
    private static boolean hasWorked(PostageMethodMeter meter) {
        return meter.topHas(CALL_SITE)
                && (meter.instructions != meter.starts[meter.top * TOTALS]
                        || meter.objects != meter.starts[meter.top * TOTALS + 1]
                        || meter.oneTimeSteps != 0);
    }

    @ForceInline
    private static void charge(PostageMethodMeter meter) {
        int row = meter.stack[meter.top] >> FLAG_BITS;
        int start = meter.top * TOTALS;
        meter.cells[row + INSTRUCTIONS] += meter.instructions - meter.starts[start];
        if (meter.objects != meter.starts[start + 1] || meter.arrayBytes != meter.starts[start + 2]) {
            meter.cells[row + OBJECTS] += meter.objects - meter.starts[start + 1];
            meter.cells[row + ARRAY_BYTES] += meter.arrayBytes - meter.starts[start + 2];
        }
    }
}
