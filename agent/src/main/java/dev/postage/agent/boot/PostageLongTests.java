package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Takes the {@linkplain PostageMethodMeter meter} away from a test that has made very many calls, none of them into a
 * changed file. A meter makes small calls many times as slow, and only shows what the changed methods cost. The test's
 * totals stay exact, and still show which methods it ran, but they then include its scaffolding.
 *
 * <p>The meter's work is counted and not timed, so that a test loses it in every run or in none.
 *
 * <p>Its totals and its list of methods are kept because a change can affect a test without running in it, and because
 * nobody knows which change a cached base will have to serve.
 */
public final class PostageLongTests {
    /** Going into scaffolding or out of it takes about as long as this many calls. */
    static final int CALLS_PER_PAUSE = 8;

    /** After how many calls a test is long; to be set before counting begins. */
    public static long calls = Long.MAX_VALUE;

    /** By class number, whether its source file has changed. */
    private static boolean[] changed = {};

    private PostageLongTests() {}

    /** A class is from a changed file. To be called before it can run. */
    public static synchronized void hasChanged(int classNumber) {
        if (classNumber >= changed.length) {
            changed = PostageMethodRows.copy(changed, changed.length, new boolean[2 * classNumber + 1]);
        }
        changed[classNumber] = true;
    }

    /**
     * The thread's meter has used up its calls, as a method of this class begins. Returns whether the thread has lost
     * the meter; otherwise it gets as many calls again.
     */
    @DontInline
    static boolean dropsMeter(PostageThread state, int classNumber) {
        PostageMethodMeter meter = state.methodMeter;
        PostageExecution running = state.currentInvocation;
        meter.callsLeft = calls;
        if (running == null || !isTestWith(running, meter) || isChanged(classNumber) || isNeeded(meter)) {
            return false;
        }
        running.sheet.meter = null;
        PostagePages.use(state, running.sheet);
        return true;
    }

    /**
     * Whether an execution is a plain test that owns this meter. Requests and the slices of a suspend function keep
     * their meters, as do set-up methods and other threads.
     */
    private static boolean isTestWith(PostageExecution running, PostageMethodMeter meter) {
        return running.test != null
                && running.call == null
                && !meter.ofSlice
                && running.sheet != null
                && running.sheet.ownMeter == meter;
    }

    /** Whether the test has run a changed file, or has made calls that may be {@linkplain PostageReads reads}. */
    private static boolean isNeeded(PostageMethodMeter meter) {
        for (int row = 1; row < meter.rows; row++) {
            int start = row * PostageMethodRows.WIDTH;
            if (isChanged((int) (meter.keys[row] >>> Integer.SIZE))
                    || meter.cells[start + PostageMethodRows.STATEMENTS] > 0
                    || meter.cells[start + PostageMethodRows.HTTP_CALLS] > 0
                    || meter.cells[start + PostageMethodRows.MOCK_CALLS] > 0) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a class is from a changed file. Missing another thread's update only costs time, because the counts show
     * what the test ran.
     */
    private static boolean isChanged(int classNumber) {
        boolean[] known = changed;
        return classNumber < known.length && known[classNumber];
    }
}
