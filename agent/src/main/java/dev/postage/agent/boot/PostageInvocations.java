package dev.postage.agent.boot;

import jdk.internal.vm.annotation.DontInline;

/**
 * Records what happens during a test or listener besides its cost. One-time work, such as loading a class, goes to a
 * second set of counters, which the thread swaps in while such a method is on its stack.
 */
public final class PostageInvocations {
    /** The last code that has run uncounted outside the requests of a service; null if none has. */
    public static String uncountedInBackground;

    /** How often that has happened. Threads may lose each other's updates, since it only matters whether this grows. */
    public static long uncountedBackgroundRuns;

    private static final long DIGEST_MULTIPLIER = 0x9E3779B97F4A7C15L;

    private PostageInvocations() {}

    /** Called on entry to a method that does one-time work. Calls nest. */
    @DontInline
    public static void oneTimeBegins() {
        PostageThread state = PostageThreads.current();
        PostageExecution execution = counting(state);
        if (state.methodMeter != null) {
            state.methodMeter.openLeaf();
            state.methodMeter.oneTimeSteps++;
        }
        if (execution != null) {
            if (execution.oneTimeDepth == 0) {
                execution.beforeOneTime = state.sheet;
                PostagePages.use(state, execution.sheet.oneTime);
            }
            execution.oneTimeDepth++;
        } else {
            state.oneTimeDepth++;
            state.methodMeter = null;
        }
    }

    /** Called when it returns or throws. */
    @DontInline
    public static void oneTimeEnds() {
        PostageThread state = PostageThreads.current();
        PostageExecution execution = counting(state);
        if (execution != null && execution.oneTimeDepth > 0) {
            if (execution.oneTimeDepth == 1) {
                PostagePages.use(state, execution.beforeOneTime);
            }
            execution.oneTimeDepth--;
        } else if (execution == null && state.oneTimeDepth > 0 && --state.oneTimeDepth == 0) {
            state.methodMeter = state.ownMeter;
        }
    }

    /** Called on entry to a method that could not be instrumented. */
    public static void runsUncounted(String name) {
        PostageThread state = PostageThreads.current();
        if (PostageRequests.serving && state.primaryCounters == null && state.request() == null) {
            uncountedInBackground = name;
            uncountedBackgroundRuns++;
        }
        PostageExecution each = state.currentInvocation == null ? state.setUp : state.currentInvocation;
        for (; each != null && each.oneTimeDepth == 0; each = each.around) {
            each.uncounted = name;
        }
    }

    /** The innermost invocation that has counters of its own; null if there is none or the thread is muted. */
    private static PostageExecution counting(PostageThread state) {
        // scratch counters have no invocation
        PostageExecution execution = state.currentInvocation;
        while (execution != null && execution.sheet == null) {
            execution = execution.around;
        }
        return execution == null ? state.setUp : execution;
    }

    /** The test that has just begun was called with this argument. */
    public static void argument(long value) {
        PostageExecution execution = PostageInside.here().currentInvocation;
        if (execution != null) {
            long mixed = (execution.arguments + value + 1) * DIGEST_MULTIPLIER;
            execution.arguments = (int) (mixed >>> Integer.SIZE);
        }
    }

    /** Records a test's argument of type {@code int} or a narrower type. */
    public static void argument(int value) {
        argument((long) value);
    }

    /** Records a test's argument of type {@code float}. */
    public static void argument(float value) {
        argument((double) value);
    }

    /** Records a test's argument of type {@code double}, to three decimals. */
    public static void argument(double value) {
        argument((long) (value * 1_000));
    }

    /** Records a test's argument that is an object or null. */
    public static void argument(Object value) {
        long digest;
        PostageThread muted = PostageThreads.mute();
        try {
            digest = PostageThreads.hooks.digest(value);
        } finally {
            PostageThreads.unmute(muted);
        }
        argument(digest);
    }

    /**
     * An exception leaves a method. If the stack is full, this call throws another {@code StackOverflowError}, which a
     * caller with more room then reports.
     */
    public static void unwinds(Throwable thrown) {
        PostageThread state = PostageThreads.current().primary();
        if (state.currentInvocation != null) {
            state.currentInvocation.lastThrown = thrown.getClass();
        }
        if (thrown instanceof StackOverflowError) {
            for (PostageExecution each = state.currentInvocation; each != null; each = each.around) {
                each.overflow = thrown;
            }
            if (state.setUp != null) {
                state.setUp.overflow = thrown;
            }
        }
    }
}
