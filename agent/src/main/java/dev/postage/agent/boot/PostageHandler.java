package dev.postage.agent.boot;

/** What is known about one method that could be a handler. The rest of the agent decides that, and keeps its rows. */
public class PostageHandler {

    /** Whether its first callers outside a request were those of a handler. */
    public final boolean accepted;

    /** Whether a call has ended. Until then, it may be a loop that runs as long as the program. */
    public volatile boolean returned;

    /** Bit n is set if it is known not to be a handler in a request that has entered n handlers. */
    public volatile int rejectedAt;

    public PostageHandler(boolean accepted) {
        this.accepted = accepted;
    }
}
