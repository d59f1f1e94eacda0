package dev.postage.agent.boot;

/**
 * Records what happens during a test or listener besides its cost. One-time work, such as loading a class, goes to a
 * second set of counters, which the thread swaps in while such a method is on its stack.
 */
public final class PostageInvocations {
    private PostageInvocations() {}

    /** Called on entry to a method that does one-time work. Calls nest. */
    public static void oneTimeBegins() {
        PostageThread state = PostageThreads.current();
        PostageExecution execution = counting(state);
        if (execution != null) {
            if (execution.oneTimeDepth == 0) {
                PostagePages.swap(state, execution);
            }
            execution.oneTimeDepth++;
        }
    }

    /** Called when it returns or throws. */
    public static void oneTimeEnds() {
        PostageThread state = PostageThreads.current();
        PostageExecution execution = counting(state);
        if (execution != null && execution.oneTimeDepth > 0) {
            if (execution.oneTimeDepth == 1) {
                PostagePages.swap(state, execution);
            }
            execution.oneTimeDepth--;
        }
    }

    /** The innermost invocation that has counters of its own; null if there is none or the thread is muted. */
    public static PostageExecution counting(PostageThread state) {
        // scratch counters have no invocation
        PostageExecution execution = state.execution;
        while (execution != null && execution.before == null) {
            execution = execution.around;
        }
        return execution;
    }

    /** The test that has just begun was called with this argument. */
    public static void argument(int value) {
        PostageExecution execution = PostageInside.here().execution;
        if (execution != null && value > execution.largestArgument) {
            execution.largestArgument = value;
        }
    }

    /**
     * An exception leaves a method. If the stack is full, this call throws another {@code StackOverflowError}, which a
     * caller with more room then reports.
     */
    public static void unwinds(Throwable thrown) {
        if (thrown instanceof StackOverflowError) {
            PostageThread state = PostageThreads.current().primary();
            for (PostageExecution each = state.execution; each != null; each = each.around) {
                each.overflowed = true;
            }
        }
    }
}
