package dev.postage.agent.boot;

/**
 * The run-time half of the metric {@code calls(Class#method)}. Every method with the right name calls {@link #enter}, which decides
 * whether that is a new call of the named method. An instance holds one thread's state for one metric.
 *
 * <p>One call can enter several methods: an override and its {@code super} method, overloads that delegate to each
 * other, or a proxy and its target. The first of them counts, and leaves a note that stops the next one from counting
 * again.
 */
public final class PostageMethodCalls {
    /** A method that is neither of the following kinds. */
    public static final int PLAIN = 0;

    /** A method of a generated proxy, which may call its target through any number of interceptors. */
    public static final int PROXY = 1;

    /** A method that does nothing but call another one of the same name, as the class of a method reference has. */
    public static final int FORWARDER = 2;

    /** The overload of a method that needs no frame, and is not followed by {@link #closeFrame}. */
    public static final int NO_FRAME = 0;

    /** In a frame: the method continues the call of the frame below it. */
    private static final long CONTINUES = 1;

    /** In a frame: the method has no counted call to pass on, or has already done so. */
    private static final long PASSED_ON = 2;

    /** By metric; null for other metrics, and until counting is about to begin. */
    private static PostageCallMatcher[] matchers = {};

    private final int metric;
    private final PostageMethodCalls next;

    /** Whether the very next method of that name continues a call that has been counted. */
    private boolean continued;

    /** Whether that note was left by an overload, and so does not apply to a recursive call. */
    private boolean byOverload;

    /** How many proxy methods of that name the thread is in. */
    private int proxyDepth;

    /** The depth of the proxy that has been counted and has not reached its target yet; 0 if there is none. */
    private int waitingProxy;

    /** The active methods of that name, innermost last: the overload in the upper half, and flags in the lower. */
    private long[] frames = new long[16];

    private int depth;

    private PostageMethodCalls(int metric, PostageMethodCalls next) {
        this.metric = metric;
        this.next = next;
    }

    /** Starts counting a metric. Must be called before the program starts. */
    public static void register(int metric, PostageCallMatcher matcher) {
        // initialises what the program's first call would otherwise initialise
        var unused = matcher.matches(matcher, "");
        PostageCallMatcher[] all = new PostageCallMatcher[metric < matchers.length ? matchers.length : metric + 1];
        System.arraycopy(matchers, 0, all, 0, matchers.length);
        all[metric] = matcher;
        matchers = all;
    }

    /**
     * A method with the metric's name is entered.
     *
     * @param descriptor an interned string; null for a method of the named class itself, which needs no receiver
     * @param overload identifies the descriptor; {@link #closeFrame} must follow unless it is {@link #NO_FRAME}
     * @param kind {@link #PLAIN}, {@link #PROXY} or {@link #FORWARDER}
     * @return 1 for a new call of the named method, otherwise 0
     */
    public static long enter(Object receiver, String descriptor, int overload, int metric, int kind) {
        PostageMethodCalls calls = current(metric);
        if (calls == null) {
            return 0;
        }
        boolean matches = descriptor == null || matchers[metric].matches(receiver, descriptor);
        if (overload != NO_FRAME) {
            calls.openFrame(overload, matches);
        }
        return calls.entered(matches, kind);
    }

    private void openFrame(int overload, boolean matches) {
        if (continued && byOverload && hasPassedThrough(overload)) {
            continued = false;
        }
        if (depth == frames.length) {
            grow();
        }
        long flags = continued ? CONTINUES : 0;
        if (!matches && !(continued && byOverload)) {
            flags |= PASSED_ON;
        }
        frames[depth++] = (long) overload << 32 | flags;
    }

    /** Whether the innermost call has been in this overload already, so that entering it again is recursion. */
    private boolean hasPassedThrough(int overload) {
        for (int i = depth - 1; i >= 0; i--) {
            if ((int) (frames[i] >> 32) == overload) {
                return true;
            }
            if ((frames[i] & CONTINUES) == 0) {
                return false;
            }
        }
        return false;
    }

    private void grow() {
        // muted, so that the bytes count as the agent's
        PostageThread muted = PostageThreads.mute();
        try {
            long[] more = new long[2 * depth];
            System.arraycopy(frames, 0, more, 0, depth);
            frames = more;
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    /**
     * A mocking library intercepts a call of any method of an inline mock, before that method's own code can count it.
     *
     * @param receiver null for a static method
     * @param method a {@code java.lang.reflect.Method}
     * @return as {@link #enter}; {@link #leaveProxy} must follow
     */
    public static long enterMock(Object receiver, Object method, int metric) {
        PostageMethodCalls calls = current(metric);
        return calls == null ? 0 : calls.entered(matchers[metric].matchesMocked(receiver, method), PROXY);
    }

    private long entered(boolean matches, int kind) {
        boolean counted = continued || waitingProxy != 0;
        continued = matches && kind == FORWARDER;
        byOverload = false;
        if (kind == PROXY) {
            proxyDepth++;
        }
        if (!matches) {
            return 0;
        }
        waitingProxy = kind == PROXY ? proxyDepth : 0;
        return counted ? 0 : 1;
    }

    /** A proxy's method returns or throws, whether or not it has called its target. */
    public static void leaveProxy(int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null && calls.proxyDepth > 0) {
            if (calls.waitingProxy == calls.proxyDepth) {
                calls.waitingProxy = 0;
            }
            calls.proxyDepth--;
        }
    }

    /**
     * The innermost method with the metric's name calls an overload, or else the method that it overrides. Only the
     * first time is the same call; a retry or the next round of a loop is a new one.
     */
    public static void passOn(boolean toOverload, int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null && calls.depth > 0) {
            calls.continued = (calls.frames[calls.depth - 1] & PASSED_ON) == 0;
            calls.byOverload = toOverload;
            calls.frames[calls.depth - 1] |= PASSED_ON;
        }
    }

    /** That method returns or throws. */
    public static void closeFrame(int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null && calls.depth > 0) {
            calls.depth--;
        }
    }

    /** Sets whether the next method with the metric's name continues a call that has been counted. */
    public static void setContinued(boolean continued, int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null) {
            calls.continued = continued;
            calls.byOverload = false;
        }
    }

    /** The current thread's state; null while the thread is not being counted. */
    private static PostageMethodCalls current(int metric) {
        if (metric >= matchers.length || matchers[metric] == null) {
            return null;
        }
        PostageThread thread = PostageThreads.current();
        if (thread.primaryCounters != null) {
            return null;
        }
        PostageMethodCalls calls = thread.methodCalls;
        while (calls != null && calls.metric != metric) {
            calls = calls.next;
        }
        return calls == null ? add(thread, metric) : calls;
    }

    private static PostageMethodCalls add(PostageThread thread, int metric) {
        // muted, so that the bytes count as the agent's
        PostageThread muted = PostageThreads.mute();
        try {
            thread.methodCalls = new PostageMethodCalls(metric, thread.methodCalls);
            return thread.methodCalls;
        } finally {
            PostageThreads.unmute(muted);
        }
    }
}
