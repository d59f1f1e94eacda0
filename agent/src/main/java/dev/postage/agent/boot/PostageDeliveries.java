package dev.postage.agent.boot;

/**
 * Counts deliveries, and has an image of all counters taken after some of them. Where the costs of delivery points are told
 * apart, tests are delivery points too, after which no image is taken.
 */
public final class PostageDeliveries {
    /** The delivery after which a mark is wanted besides the powers of ten; 0 for none. */
    public static long expected;

    /** Deliveries that have ended. */
    public static long deliveries;

    /** Whether the costs of delivery points are told apart; to be set before counting begins. */
    public static boolean apart;

    /** Whether images are wanted; to be set before counting begins. */
    public static boolean marked = true;

    private static final Object LOCK = new Object();
    private static boolean started;
    private static boolean begun;

    private PostageDeliveries() {}

    /** Deliveries count from here on; before, the delivery point may have been passed by the agent's start. */
    static void start() {
        started = true;
    }

    /**
     * A delivery point is entered. One in the JDK is passed by the agent's own work too, which is no delivery.
     *
     * @param classNumber the number of its class
     * @param method its first slot in the page of the class
     */
    public static void begins(int classNumber, int method) {
        PostageThread state = PostageInside.here();
        if (!started || state.owner != null) {
            return;
        }
        startsOn(state);
        enters(state, classNumber, method, null, null);
    }

    /** A delivery starts on the current thread, unless it is in one already. */
    static void startsOn(PostageThread state) {
        if (state.deliveryDepth++ == 0) {
            state.delivers = true;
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
        if (state.owner != null || state.deliveryDepth == 0) {
            return;
        }
        leaves(state, thrown);
        if (--state.deliveryDepth == 0) {
            end();
        }
    }

    /**
     * A test begins, as above.
     *
     * @param self its object, whose class may have inherited the method; null for a static one
     */
    public static void testBegins(Object self, int classNumber, int method) {
        PostageThread state = PostageInside.here();
        if (started && state.owner == null) {
            enters(state, classNumber, method, self, null);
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

    /** A test ends, as above. */
    public static void testEnds(boolean thrown) {
        PostageThread state = PostageInside.here();
        if (state.owner == null) {
            leaves(state, thrown);
        }
    }

    /** A call of a suspend function has its result, on any thread. */
    static void completes(PostageSuspendCall call, boolean thrown) {
        if (apart) {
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

    static void enters(PostageThread state, int classNumber, int method, Object self, PostageSuspendCall call) {
        if (apart) {
            PostageThread muted = PostageThreads.mute();
            try {
                PostageThreads.hooks.enters(state, classNumber, method, self, call);
            } finally {
                PostageThreads.unmute(muted);
            }
        }
    }

    static void leaves(PostageThread state, boolean thrown) {
        if (state.execution != null) {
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
                PostagePathBudget.deliveriesBegin();
                mark(1, 1);
            }
        }
    }

    /** Its objects and its time begin behind round numbers, however long the start took and whatever it did. */
    private static void first() {
        PostageThread state = PostageThreads.mute();
        try {
            PostageThreads.hooks.alignIdentityHashCodes();
        } finally {
            PostageThreads.unmute(state);
        }
        PostageClock.firstDelivery();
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
        if (PostageThreads.hooks != null && marked) {
            PostageThread state = PostageThreads.mute();
            try {
                PostageThreads.hooks.mark(kind, delivery);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }
}
