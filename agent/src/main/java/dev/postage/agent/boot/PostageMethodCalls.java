package dev.postage.agent.boot;

/**
 * The run-time half of the metric {@code calls(Class#method)}. Every method with the right name calls {@link #enter}, which decides
 * whether that is a new call of the named method. An instance holds one thread's state for one metric.
 *
 * <p>One call can enter several methods: an override and its {@code super} method, or a proxy and its target. The first of them
 * counts, and leaves a note that stops the next one from counting again.
 */
public final class PostageMethodCalls {
    /** A method that is neither of the following kinds. */
    public static final int PLAIN = 0;

    /** A method of a generated proxy, which may call its target through any number of interceptors. */
    public static final int PROXY = 1;

    /** A method that does nothing but call another one of the same name, as the class of a method reference has. */
    public static final int FORWARDER = 2;

    /** By metric; null for other metrics, and until counting is about to begin. */
    private static PostageCallMatcher[] matchers = {};

    private final int metric;
    private final PostageMethodCalls next;

    /** Whether the very next method of that name continues a call that has been counted. */
    private boolean continued;

    /** How many proxy methods of that name the thread is in. */
    private int proxyDepth;

    /** The depth of the proxy that has been counted and has not reached its target yet; 0 if there is none. */
    private int waitingProxy;

    /** One bit for each of the 64 innermost active methods of that name, innermost lowest: set once it has called super. */
    private long calledSuper;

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
     * @param kind {@link #PLAIN}, {@link #PROXY} or {@link #FORWARDER}
     * @return 1 for a new call of the named method, otherwise 0
     */
    public static long enter(Object receiver, String descriptor, int metric, int kind) {
        PostageMethodCalls calls = current(metric);
        return calls == null
                ? 0
                : calls.entered(descriptor == null || matchers[metric].matches(receiver, descriptor), kind);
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

    /** An instance method with the metric's name starts; {@link #closeFrame} must follow. */
    public static void openFrame(int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null) {
            calls.calledSuper <<= 1;
        }
    }

    /** That method calls the one it overrides. Only the first time is the same call; a retry is a new one. */
    public static void callSuper(int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null) {
            calls.continued = (calls.calledSuper & 1) == 0;
            calls.calledSuper |= 1;
        }
    }

    /** That method returns or throws. */
    public static void closeFrame(int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null) {
            calls.calledSuper >>>= 1;
        }
    }

    /** Sets whether the next method with the metric's name continues a call that has been counted. */
    public static void setContinued(boolean continued, int metric) {
        PostageMethodCalls calls = current(metric);
        if (calls != null) {
            calls.continued = continued;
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
