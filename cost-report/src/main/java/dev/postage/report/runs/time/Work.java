package dev.postage.report.runs.time;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A kind of work that has a price. The estimate of time is the sum of quantity times price over all kinds.
 *
 * <p>Baselines store quantities, so that both sides of a comparison get the same prices. Changing what a kind counts therefore
 * needs an {@code Omission} for the baselines that lack it; changing its price does not.
 */
public enum Work {
    MOVE("move", "loads, stores and jumps"),
    ARITHMETIC("arithmetic", "arithmetic instructions"),
    DIVISION("division", "divisions"),
    FIELD("field", "field accesses"),
    ARRAY("array", "array accesses"),
    BRANCH("branch", "branches"),
    DIRECT_CALL("direct-call", "direct calls"),
    VIRTUAL_CALL("virtual-call", "virtual calls"),
    INTERFACE_CALL("interface-call", "interface calls"),
    TYPE_CHECK("type-check", "type checks"),
    ACCESSOR("accessor", "instructions in inlined accessors"),
    FORCED_INLINE("forced-inline", "instructions in method handles and other code that folds away"),
    INTRINSIC("intrinsic", "instructions in scalar intrinsics"),
    VECTOR("vector", "instructions in string and array intrinsics"),
    MD5("md5", "instructions in the MD5 intrinsic"),
    SHA512("sha-512", "instructions in the SHA-512 intrinsic"),
    DIGEST("digest", "instructions in the intrinsics of other digests"),
    GHASH("ghash", "instructions in the GHASH intrinsic"),
    CIPHER("cipher", "instructions in cipher intrinsics"),
    BASE64("base64", "instructions in Base64 intrinsics"),
    BIG_INTEGER("big-integer", "instructions in BigInteger intrinsics"),
    OBJECT("object", "objects allocated", "blocks"),
    ALLOCATED_BYTE("allocated-byte", "bytes allocated and zeroed", "bytes"),
    COPIED_BYTE("copied-byte", "bytes copied", "bytes.copied"),
    FILLED_BYTE("filled-byte", "bytes filled by Unsafe"),
    DIRECT_BUFFER_BYTE("direct-buffer-byte", "bytes of new direct buffers"),
    MONITOR("monitor", "locks taken with synchronized"),
    ATOMIC("atomic", "atomic operations and fences"),
    EXCEPTION("exception", "exceptions", "exceptions"),
    STACK_FRAME("stack-frame", "stack frames captured", "exceptions.frames"),
    INTRINSIC_CALL("intrinsic-call", "native calls that the JIT inlines"),
    STUB_CALL("stub-call", "calls of arraycopy and the JVM's other stubs"),
    CLOCK("clock", "clock reads"),
    MATH("math", "trigonometric and exponential functions"),
    VM_CALL("vm-call", "calls into the JVM or a native library"),
    UNPRICED("unpriced", "native calls without a price"),
    SYSTEM_CALL("system-call", "system calls"),
    PARK("park", "times that a thread parks or wakes another"),
    THREAD_START("thread-start", "platform threads started", "threads.started"),
    VIRTUAL_THREAD_START("virtual-thread-start", "virtual threads started"),
    SOCKET_WRITE("socket-write", "socket writes", "socket.writes"),
    CONNECTION("connection", "connections opened", "socket.connections"),
    FILE_WRITE("file-write", "file writes", "file.writes"),
    FILE_OPERATION("file-operation", "other file operations", "file.operations"),
    FILE_SYNC("file-sync", "file syncs", "file.syncs"),
    IO_BYTE(
            "io-byte",
            "bytes read from or written to sockets and files",
            "socket.bytes.written",
            "socket.bytes.read",
            "file.bytes.written",
            "file.bytes.read"),
    CRC32_BYTE("crc32-byte", "bytes of CRC-32"),
    CRC32C_BYTE("crc32c-byte", "bytes of CRC-32C"),
    ADLER32_BYTE("adler32-byte", "bytes of Adler-32"),
    DEFLATER_RESET("deflater-reset", "deflaters created or reset"),
    STORED_BYTE("stored-byte", "bytes deflated at level 0"),
    FAST_DEFLATED_BYTE("fast-deflated-byte", "bytes deflated at levels 1 to 3"),
    DEFLATED_BYTE("deflated-byte", "bytes deflated at levels 4 to 9"),
    INFLATED_BYTE("inflated-byte", "bytes inflated");

    private final String key;
    private final String description;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
    private final List<String> metrics;

    Work(String key, String description, String... metrics) {
        this.key = key;
        this.description = description;
        this.metrics = List.of(metrics);
    }

    /** The kind with this key; empty if there is none. */
    public static Optional<Work> of(String key) {
        return Stream.of(values()).filter(work -> work.key.equals(key)).findFirst();
    }

    /** The name in baselines, JSON and the table of prices. It never changes once released. */
    public String key() {
        return key;
    }

    /** What its quantity counts, in the plural. */
    public String description() {
        return description;
    }

    /** Whether its quantity is a number of bytecode instructions. Those kinds come first. */
    public boolean isBytecode() {
        return compareTo(OBJECT) < 0;
    }

    /** The labels of the metrics that add up to its quantity; empty if it is counted for the estimate alone. */
    public List<String> metrics() {
        return metrics;
    }
}
