package dev.postage.agent.boot;

/**
 * Follows coroutines across suspensions. A continuation belongs to the code that created it: whenever it is resumed, on
 * any thread, that thread counts as if it were back in that code.
 */
public final class PostageCoroutines {
    /** Whether a suspend function has been called as a delivery point or test. Never reset, so that slices stay balanced. */
    private static boolean calls;

    private PostageCoroutines() {}

    /** A continuation has been constructed. */
    public static void created(Object continuation) {
        if (!calls && !PostageInside.on) {
            return;
        }
        PostageThread state = PostageThreads.current().primary();
        PostageSuspendCall call = currentCall(state);
        boolean inside = state.insideDepth > (state.coroutineSlice == null ? 0 : state.coroutineSlice.borrowedDepth);
        if (!inside && call == null) {
            return;
        }
        PostageThread muted = PostageThreads.mute();
        try {
            PostageContinuation entry = PostageContinuation.of(continuation);
            entry.inside = inside;
            entry.call = call;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    /** A continuation's code begins to run, with the result that it was waiting for. */
    public static void resumes(Object continuation, Object result) {
        if (!calls && !PostageInside.on) {
            return;
        }
        PostageContinuation entry = deliver(continuation, result);
        PostageThread state = PostageThreads.current().primary();
        PostageCoroutineSlice slice = PostageCoroutineSlice.create(state, entry == null ? null : pending(entry.call));
        reenter(state, slice.call);
        if (slice.call != null && slice.call.classNumber == PostageSuspendCall.LAMBDA_TEST && slice.call.body == null) {
            slice.call.body = userClassName(continuation);
        }
        state.coroutineSlice = slice;
        if (entry != null && entry.inside) {
            slice.borrowedDepth = 0;
            PostageInside.setDepth(state, state.insideDepth + 1);
        } else {
            // a followed task that completes a coroutine then resumes its caller, which is not part of the task
            if (state.taskDepth > 0 && state.insideDepth == 1) {
                PostageInside.setDepth(state, 0);
            }
            slice.borrowedDepth = state.insideDepth;
        }
    }

    /** That code suspends, returns or throws. */
    public static void pauses() {
        if (!calls && !PostageInside.on) {
            return;
        }
        PostageThread state = PostageThreads.current().primary();
        PostageCoroutineSlice slice = state.coroutineSlice;
        if (slice != null) {
            PostageInside.setDepth(state, slice.insideDepth);
            leave(state, slice);
        }
    }

    /** Any kind of continuation is given a result; it need not have code of its own. */
    public static void receives(Object continuation, Object result) {
        if (calls) {
            deliver(continuation, result);
        }
    }

    /**
     * A suspend function that is a delivery point or test is entered. The compiler also enters it to resume it, which is treated
     * like recursion.
     *
     * @param completion its last argument
     * @param self the instance of a test; otherwise null
     * @param method its first slot in the page of its class
     */
    public static void callBegins(Object completion, Object self, int classNumber, int method, boolean delivery) {
        calls = true;
        PostageThread state = PostageThreads.current().primary();
        PostageSuspendCall around = pending(currentCall(state));
        if (completion == null || isCallOf(around, classNumber, method)) {
            state.coroutineSlice = PostageCoroutineSlice.create(state, around);
            return;
        }
        begin(
                state,
                PostageSuspendCall.create(around, classNumber, method, delivery && state.deliveryDepth == 0, self),
                completion);
    }

    /** A test engine fetches the lambda that is the body of this test case, in order to call it. */
    public static void lambdaTestSelected(Object testCase) {
        PostageThreads.current().primary().lambdaTestCase = testCase;
    }

    /** The engine calls that body; {@link #callReturns} or {@link #lambdaTestThrows} follows. */
    public static void lambdaTestBegins(Object completion) {
        calls = true;
        PostageThread state = PostageThreads.current().primary();
        Object testCase = state.lambdaTestCase;
        state.lambdaTestCase = null;
        // nothing is around it: a nested test is not part of its container
        begin(state, PostageSuspendCall.create(null, PostageSuspendCall.LAMBDA_TEST, 0, false, testCase), completion);
    }

    /** An exception leaves the method that calls test bodies, though not necessarily from that call. */
    public static void lambdaTestThrows() {
        PostageCoroutineSlice slice = PostageThreads.current().primary().coroutineSlice;
        if (slice != null && slice.completion != null && slice.call.classNumber == PostageSuspendCall.LAMBDA_TEST) {
            callThrows();
        }
    }

    /** A nested test is registered, which makes the running lambda test a container. */
    public static void lambdaTestNests() {
        PostageSuspendCall call = currentCall(PostageThreads.current().primary());
        if (call != null && call.classNumber == PostageSuspendCall.LAMBDA_TEST) {
            call.container = true;
        }
    }

    private static void begin(PostageThread state, PostageSuspendCall call, Object completion) {
        state.coroutineSlice = PostageCoroutineSlice.create(state, call);
        state.coroutineSlice.completion = completion;
        // before the function runs, because another thread may complete it before this one has returned
        call.tailCaller = await(completion, call);
        if (call.delivery) {
            PostageDeliveries.startsOn(state);
        }
        PostageDeliveries.enters(state, call.classNumber, call.method, call.self, call, call.delivery);
    }

    /** That function returns its result, or the marker that it has suspended. */
    public static void callReturns(Object result) {
        callEnds(isSuspendMarker(result), false);
    }

    /** That function throws. */
    public static void callThrows() {
        callEnds(false, true);
    }

    private static void callEnds(boolean suspended, boolean thrown) {
        PostageThread state = PostageThreads.current().primary();
        PostageCoroutineSlice slice = state.coroutineSlice;
        leave(state, slice);
        if (slice.completion != null && !suspended) {
            await(slice.completion, slice.call.tailCaller);
            complete(slice.call, thrown);
        }
    }

    /** Makes the continuation wait for the call, and returns the call that it was waiting for until now. */
    private static PostageSuspendCall await(Object continuation, PostageSuspendCall call) {
        PostageThread muted = PostageThreads.mute();
        try {
            PostageContinuation entry = PostageContinuation.of(continuation);
            PostageSuspendCall before = entry.awaited;
            entry.awaited = call;
            return before;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    /** Completes the calls that the continuation was waiting for, and returns its entry, if it has one. */
    private static PostageContinuation deliver(Object continuation, Object result) {
        PostageContinuation entry;
        PostageThread muted = PostageThreads.mute();
        try {
            entry = PostageContinuation.find(continuation);
        } finally {
            PostageThreads.unmute(muted);
        }
        PostageSuspendCall awaited = entry == null ? null : entry.awaited;
        if (awaited != null) {
            entry.awaited = null;
            boolean thrown = isFailure(result);
            for (PostageSuspendCall call = awaited; call != null; call = call.tailCaller) {
                complete(call, thrown);
            }
        }
        return entry;
    }

    private static void complete(PostageSuspendCall call, boolean thrown) {
        call.completed = true;
        call.self = null;
        // like other set-up, a container that throws is left out
        if (!call.container || !thrown) {
            PostageDeliveries.completes(call, thrown);
        }
    }

    /** Enters the call and those around it, outermost first, unless the thread is in them already. */
    private static void reenter(PostageThread state, PostageSuspendCall call) {
        if (call == null || isRunning(state, call)) {
            return;
        }
        reenter(state, pending(call.around));
        if (call.delivery) {
            state.deliveryDepth++;
            state.hasDelivered = true;
        }
        PostageDeliveries.enters(state, call.classNumber, call.method, call.self, call, call.delivery);
        if (call.container && state.currentInvocation != null && state.currentInvocation.call == call) {
            // the engine's own coroutines, which run the nested tests, belong to the container too
            PostageScaffolding.frameworkBegins();
        }
    }

    private static void leave(PostageThread state, PostageCoroutineSlice slice) {
        // not by state.execution, which stays as it is if the agent runs out of memory
        for (PostageExecution open = state.currentInvocation;
                open != null && open != slice.execution;
                open = open.around) {
            PostageDeliveries.leaves(state, false);
        }
        state.deliveryDepth = slice.deliveryDepth;
        state.coroutineSlice = slice.around;
    }

    private static PostageSuspendCall currentCall(PostageThread state) {
        return state.coroutineSlice == null ? null : state.coroutineSlice.call;
    }

    /** The innermost of the call and those around it that has not completed; a coroutine may outlive the call that launched it. */
    private static PostageSuspendCall pending(PostageSuspendCall innermost) {
        PostageSuspendCall call = innermost;
        while (call != null && call.completed) {
            call = call.around;
        }
        return call;
    }

    private static boolean isRunning(PostageThread state, PostageSuspendCall wanted) {
        for (PostageSuspendCall call = currentCall(state); call != null; call = call.around) {
            if (call == wanted) {
                return true;
            }
        }
        return false;
    }

    private static boolean isCallOf(PostageSuspendCall innermost, int classNumber, int method) {
        for (PostageSuspendCall call = innermost; call != null; call = pending(call.around)) {
            if (call.classNumber == classNumber && call.method == method) {
                return true;
            }
        }
        return false;
    }

    /** The name of the object's class, or null if that is the test framework's. */
    private static String userClassName(Object object) {
        PostageThread muted = PostageThreads.mute();
        try {
            Class<?> type = object.getClass();
            return PostageThreads.hooks.isTestFrameworkClass(type) ? null : type.getName();
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private static boolean isSuspendMarker(Object result) {
        PostageThread muted = PostageThreads.mute();
        try {
            return result != null && PostageThreads.hooks.isSuspendMarker(result);
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private static boolean isFailure(Object result) {
        PostageThread muted = PostageThreads.mute();
        try {
            return result != null && PostageThreads.hooks.isFailure(result);
        } finally {
            PostageThreads.unmute(muted);
        }
    }
}
