package dev.postage.agent.boot;

/**
 * What is known about one stream socket. Reading and writing threads share most of it without a lock: the kernel orders a request and
 * its answer, and where they overlap, the counts depend on timing anyway.
 */
public final class PostageSocket {
    /** The value of an option that is off or was never set, and of an item that has not been looked up. */
    public static final int UNSET = -1;

    /** False for a Unix domain socket. */
    public final boolean tcp;

    /** Whether the other side opened the connection. Reading from it is then waiting for work, not for an answer. */
    public final boolean accepted;

    /** The values of its options; the indexes are opaque to this package. */
    public final int[] options;

    /** Whether its options let TCP hold back a write. */
    public boolean delays;

    /** The {@linkplain PostageItems item} of the peer that it has connected to. */
    public int peerItem = UNSET;

    /** The item that describes its options. */
    public int optionsItem = UNSET;

    /** Whether it has written since it last received anything. */
    boolean unanswered;

    /** The requests that have written since then, or null. */
    volatile PostageWaiter waiters;

    /** The real time at which the current wait for data began; 0 if there is none. */
    long waitingSinceNs;

    public PostageSocket(boolean tcp, boolean accepted, int[] options) {
        this.tcp = tcp;
        this.accepted = accepted;
        this.options = options;
    }
}
