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
    FILE_READS("file.reads"),
    FILE_BYTES_READ("file.bytes.read"),
    FILE_SYNCS("file.syncs"),
    FILE_OPERATIONS("file.operations"),
    SQL_STATEMENTS("sql.statements"),
    SQL_COMMITS("sql.commits"),
    HTTP_CALLS("http.calls"),
    WAITS("waits"),
    WAIT_MICROS("waits.micros"),
    HANDOFFS("handoffs"),
    THREADS_STARTED("threads.started"),
    LOCKS("locks"),
    EXCEPTIONS("exceptions"),
    EXCEPTION_FRAMES("exceptions.frames"),
    NATIVE_CALLS("native.calls"),
    BYTES_COPIED("bytes.copied"),
    BYTES_DIRECT("bytes.direct"),
    SOCKET_ROUND_TRIPS("socket.roundtrips"),
    SOCKET_WRITES_DELAYED("socket.writes.delayed"),
    SOCKET_MICROS("socket.micros"),
    SOCKET_OPTIONS("socket.options"),
    SQL_MICROS("sql.micros"),
    LOCKS_SHARED("locks.shared"),
    LOCKS_INSTRUCTIONS("locks.instructions"),
    BYTES_PROCESSED("bytes.processed"),
    LOCKS_READ("locks.read"),
    SQL_ROWS("sql.rows"),

    // Inputs to the estimate of time, which users do not see as metrics.
    WORK_MONITOR("work.monitor"),
    WORK_ATOMIC("work.atomic"),
    WORK_INTRINSIC_CALL("work.intrinsic-call"),
    WORK_STUB_CALL("work.stub-call"),
    WORK_CLOCK("work.clock"),
    WORK_MATH("work.math"),
    WORK_VM_CALL("work.vm-call"),
    WORK_SYSTEM_CALL("work.system-call"),
    WORK_PARK("work.park"),
    WORK_VIRTUAL_THREAD("work.virtual-thread-start"),
    WORK_UNPRICED("work.unpriced"),
    WORK_FILL("work.filled-byte"),
    WORK_DIRECT_BUFFER("work.direct-buffer-byte"),
    WORK_CRC32("work.crc32-byte"),
    WORK_CRC32C("work.crc32c-byte"),
    WORK_ADLER32("work.adler32-byte"),
    WORK_DEFLATE_RESET("work.deflater-reset"),
    WORK_DEFLATE_STORED("work.stored-byte"),
    WORK_DEFLATE_FAST("work.fast-deflated-byte"),
    WORK_DEFLATE("work.deflated-byte"),
    WORK_INFLATE("work.inflated-byte");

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
