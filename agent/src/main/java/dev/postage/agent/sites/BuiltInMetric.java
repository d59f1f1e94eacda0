package dev.postage.agent.sites;

/**
 * The metrics that the agent always counts at places in the code, besides instructions, objects and bytes. Those that a
 * user requests are numbered after these.
 */
public enum BuiltInMetric {
    SOCKET_WRITES("socket.writes"),
    SOCKET_BYTES_WRITTEN("socket.bytes.written"),
    SOCKET_BYTES_READ("socket.bytes.read"),
    SOCKET_CONNECTIONS("socket.connections"),
    FILE_WRITES("file.writes"),
    FILE_BYTES_WRITTEN("file.bytes.written"),
    FILE_BYTES_READ("file.bytes.read"),
    FILE_SYNCS("file.syncs"),
    FILE_OPERATIONS("file.operations"),
    SQL_STATEMENTS("sql.statements"),
    SQL_COMMITS("sql.commits"),
    WAITS("waits"),
    WAIT_MICROS("waits.micros"),
    HANDOFFS("handoffs"),
    THREADS_STARTED("threads.started"),
    LOCKS("locks"),
    EXCEPTIONS("exceptions"),
    EXCEPTION_FRAMES("exceptions.frames"),
    NATIVE_CALLS("native.calls"),
    BYTES_COPIED("bytes.copied");

    /** How many there are, which is also the number of the first requested metric. */
    public static final int COUNT = values().length;

    private final String label;

    BuiltInMetric(String label) {
        this.label = label;
    }

    /** Its index among a JVM's extra metrics. */
    @SuppressWarnings("EnumOrdinal") // counts files list the labels, and only this build reads its class cache
    public int number() {
        return ordinal();
    }

    /** The name in counts files and limits. It never changes once released. */
    public String label() {
        return label;
    }
}
