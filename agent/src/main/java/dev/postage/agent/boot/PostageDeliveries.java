package dev.postage.agent.boot;

/**
 * Counts deliveries and triggers a snapshot of all counters after some of them. If tests and listeners are counted
 * separately, it also reports their entry and exit. Tests trigger no snapshots.
 */
public final class PostageDeliveries {
    /** The next delivery after which to take a snapshot, besides the powers of ten; 0 for none. */
    public static long expected;

    /** Deliveries that have ended. */
    public static long deliveries;

    /** Whether each test and listener is counted separately; to be set before counting begins. */
    public static boolean separateRows;

    /** Whether snapshots are taken. */
    public static boolean takesSnapshots = true;

    private static final Object LOCK = new Object();
    private static boolean started;
    private static boolean begun;
    private static boolean clockAligned;

    private PostageDeliveries() {}

    /** Starts counting deliveries. Until now, only the agent's own startup can have passed a delivery point. */
    static void start() {
        started = true;
    }

    /**
     * Starts over with other delivery points, in a JVM that several tests share. No delivery may be under way.
     *
     * @param options the agent options of the next test
     * @throws IllegalArgumentException if they are malformed
     */
    public static void beginMeasurement(String options) {
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.beginMeasurement(options);
            synchronized (LOCK) {
                deliveries = 0;
                begun = false;
                PostageUncounted.beginMeasurement();
            }
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Writes the counts file for the deliveries since {@link #beginMeasurement}. */
    public static void endMeasurement() {
        PostageThreads.hooks.endMeasurement();
    }

    /**
     * Called on entry to a delivery point. Ignores calls that the agent itself makes to one in the JDK.
     *
     * @param classNumber the number of its class
     * @param method its first slot in the page of the class
     */
    public static void begins(int classNumber, int method) {
        PostageThread state = PostageInside.here();
        if (!started || state.primaryCounters != null) {
            return;
        }
        startsOn(state);
        enters(state, classNumber, method, null, null, true);
    }

    /** A delivery starts on the current thread, unless it is in one already. */
    static void startsOn(PostageThread state) {
        if (state.deliveryDepth++ == 0) {
            state.hasDelivered = true;
            PostageSharedLocks.messageBegins(state);
            if (!begun) {
                begin();
            }
            if (PostageClock.on) {
                PostageClock.delivery(state);
            }
        }
    }

    /**
     * The delivery point is left.
     *
     * @param thrown whether by an exception
     */
    public static void ends(boolean thrown) {
        PostageThread state = PostageInside.here();
        // 0 for a thread that was inside already when counting began
        if (state.primaryCounters != null || state.deliveryDepth == 0) {
            return;
        }
        if (state.deliveryDepth == 1) {
            PostageMessages.ends(PostageMessages.DELIVERY);
        }
        leaves(state, thrown);
        if (--state.deliveryDepth == 0) {
            end();
        }
    }

    /**
     * Called on entry to a test.
     *
     * @param self the test instance, whose class may have inherited the method; null for a static method
     */
    public static void testBegins(Object self, int classNumber, int method) {
        PostageThread state = PostageInside.here();
        if (started && state.primaryCounters == null) {
            enters(state, classNumber, method, self, null, false);
        }
    }

    /** Called on entry to a method that is a test only if its receiver says so. */
    public static void generatedTestBegins(Object self, int classNumber, int method) {
        PostageThread state = PostageInside.here();
        if (started && separateRows && state.primaryCounters == null) {
            PostageSharedLocks.messageBegins(state);
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.entersGenerated(state, classNumber, method, self);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    /** The test that is about to begin has a different name in its source code. */
    public static void testNamed(int classNumber, int method, String name) {
        PostageThread muted = PostageThreads.mute();
        try {
            PostageThreads.hooks.named(classNumber, method, name);
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    /** Called when a test returns or throws. */
    public static void testEnds(boolean thrown) {
        PostageThread state = PostageInside.here();
        state = PostageThreads.recover(state, state.primary().currentInvocation);
        if (state.primaryCounters == null) {
            leaves(state, thrown);
        }
    }

    /** A call of a suspend function has its result, on any thread. */
    static void completes(PostageSuspendCall call, boolean thrown) {
        if (call.delivery) {
            PostageMessages.ends(PostageMessages.DELIVERY);
        }
        if (separateRows) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.completes(call, thrown);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        if (call.delivery) {
            end();
        }
    }

    static void enters(
            PostageThread state, int classNumber, int method, Object self, PostageSuspendCall call, boolean delivery) {
        if (state.deliveryDepth == 0) {
            PostageSharedLocks.messageBegins(state);
        }
        if (separateRows) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.enters(state, classNumber, method, self, call, delivery);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
        // last, so that the agent's record of this call is not part of the peak
        if (delivery && state.deliveryDepth == 1) {
            PostageMessages.begins(PostageMessages.DELIVERY);
        }
    }

    static void leaves(PostageThread state, boolean thrown) {
        if (state.currentInvocation != null) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.leaves(state, thrown);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    private static void begin() {
        synchronized (LOCK) {
            if (!begun) {
                begun = true;
                if (PostageClock.on) {
                    first();
                }
                PostagePathBudget.delivered(0);
                mark(1, 1);
            }
        }
    }

    /**
     * Aligns identity hash codes and the clock to round numbers, so that deliveries don't depend on what startup did.
     */
    private static void first() {
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.alignIdentityHashCodes();
        } finally {
            PostageThreads.unmute(state);
        }
        // the date must not go back for the later tests of a shared JVM
        if (!clockAligned) {
            clockAligned = true;
            PostageClock.firstDelivery();
        }
    }

    private static void end() {
        synchronized (LOCK) {
            long delivery = ++deliveries;
            if (delivery == 1 && PostageClock.on) {
                PostageClock.firstDelivered();
            }
            if (delivery >= expected || isPowerOfTen(delivery)) {
                mark(2, delivery);
            }
            // after the mark, which waits for the work that the last warm-up message has handed over
            PostagePathBudget.delivered(delivery);
        }
    }

    /** Whether the number is 1, 10, 100 and so on; it is at least 1. */
    public static boolean isPowerOfTen(long number) {
        long rest = number;
        while (rest % 10 == 0) {
            rest /= 10;
        }
        return rest == 1;
    }

    private static void mark(int kind, long delivery) {
        if (PostageThreads.hooks != null && takesSnapshots) {
            PostageThread state = PostageThreads.mute();
            try {
                PostageThreads.hooks.mark(kind, delivery);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }
}
