package dev.postage.agent.boot;

/** A request, message or job, which owns the work that any thread does for it. The rest of the agent adds up its cost. */
public class PostageRequest {

    /**
     * Work that continues for this long after the response is a background activity that the request merely happened to
     * start.
     */
    static final long LONGEST_AFTERMATH_NS = 60_000_000_000L;

    /** Whether it is a call of a {@linkplain PostageHandlers handler} that no framework has announced. It then hides no other request. */
    public boolean guessed;

    /** How many different handlers it has entered; less than 32. */
    public volatile int handlersEntered;

    /** Whether its response is still being produced. Until that ends, it keeps all its callbacks. */
    protected volatile boolean streaming;

    /** The shared locks that it has taken. */
    final PostageMessage message = new PostageMessage();

    /** A ring of the places at which it has handed over tasks; null unless call paths are recorded. Guarded by {@link #message}. */
    PostageOrigin[] origins;

    int nextOrigin;

    /** How many of its slices have begun and not ended. Guarded by {@link #message}. */
    private int openSlices;

    private volatile boolean finished;
    private long finishedNs;

    /** Whether its outcome is known. Work that it has handed over may still be running. */
    public final boolean isFinished() {
        return finished;
    }

    protected final void markFinished() {
        finishedNs = System.nanoTime();
        finished = true;
    }

    /** One of its slices begins (1) or ends (-1). */
    final void changeOpenSlices(int change) {
        synchronized (message) {
            openSlices += change;
        }
    }

    /** Whether its response is still to come, or a thread is still working for it. */
    final boolean mayBeWaiting() {
        synchronized (message) {
            return !finished || (openSlices > 0 && !isExpired());
        }
    }

    /** Whether it finished so long ago that it takes on no more work. */
    protected boolean isExpired() {
        return finished && System.nanoTime() - finishedNs > LONGEST_AFTERMATH_NS;
    }
}
