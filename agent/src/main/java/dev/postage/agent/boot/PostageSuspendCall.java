package dev.postage.agent.boot;

/**
 * One call of a delivery point or test that is a suspend function. It lasts until the function has its result, and may
 * run on several threads in the meantime.
 */
public final class PostageSuspendCall {
    /** The class number of a test that is a lambda rather than a method; its {@link #self} is the framework's test case. */
    public static final int LAMBDA_TEST = -1;

    /** The call that this one is nested in, or null. */
    final PostageSuspendCall around;

    final int classNumber;

    /** The method's first slot in the page of its class. */
    final int method;

    /** Whether this call is a delivery, as opposed to a test or a call nested in a delivery. */
    final boolean delivery;

    /** The test's instance until the call completes; otherwise null. */
    Object self;

    /** The call that tail-called this one, so that both complete by resuming the same continuation; or null. */
    PostageSuspendCall tailCaller;

    /** Whether the function has returned its result or thrown. */
    volatile boolean completed;

    /** Whether this is a lambda test that has registered nested tests. It then counts as set-up. */
    public volatile boolean container;

    /** For a lambda test, the class name of the user's lambda once that has started; otherwise null. */
    public volatile String body;

    /** Where the agent adds up the cost of this call; null if it does not. */
    public Object cost;

    /** Allocates an instance as the agent's overhead, so that its bytes are not taken for the JVM's. */
    static PostageSuspendCall create(
            PostageSuspendCall around, int classNumber, int method, boolean delivery, Object self) {
        PostageThread muted = PostageThreads.mute();
        try {
            return new PostageSuspendCall(around, classNumber, method, delivery, self);
        } finally {
            PostageThreads.unmute(muted);
        }
    }

    private PostageSuspendCall(PostageSuspendCall around, int classNumber, int method, boolean delivery, Object self) {
        this.around = around;
        this.classNumber = classNumber;
        this.method = method;
        this.delivery = delivery;
        this.self = self;
    }
}
