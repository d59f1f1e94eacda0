package dev.postage.report.cost;

import java.util.Optional;

/**
 * The registry of everything that Postage can count. A new entry here is all that limits, baselines, JSON, reports and flame
 * graphs need to know about a new metric. Its default limits, if it has any, belong in {@link LimitProfile}.
 *
 * <p>If nearly every program has some of a new metric, add it to {@code MetricWords.LOW_LEVEL}, so that reports list
 * it last. If a large amount deserves a mention in a brief report, give it a threshold in {@code NotableMetrics}.
 */
public enum MetricType {
    /** Bytecode instructions executed. */
    INSTRUCTIONS("instructions", "instructions", Argument.NONE),
    /** Objects and arrays allocated. Files and JSON call them blocks. */
    OBJECTS("blocks", "objects", Argument.NONE),
    /** The size of the allocated objects. */
    BYTES("bytes", "bytes", Argument.NONE),
    /** The estimated processor time on the reference machine, in nanoseconds. It has a steady value only. */
    TIME("time", "ns of estimated time", Argument.NONE),
    /** Memory allocated outside the heap, whether or not it is freed again. */
    BYTES_DIRECT("bytes.direct", "bytes allocated off the heap", Argument.NONE),
    /** Objects that are still reachable after the message, by type. */
    RETAINED_OBJECTS("retained.objects", "objects retained", Argument.NONE),
    /** The size of those objects, by type. */
    RETAINED_BYTES("retained.bytes", "bytes retained", Argument.NONE),
    /** Memory outside the heap that is still allocated after the message. */
    RETAINED_DIRECT("retained.direct", "bytes of direct memory retained", Argument.NONE),
    /** The most that one message has alive at once, of what it has allocated. It is only measured on request. */
    PEAK_BYTES("peak.bytes", "bytes alive at once", Argument.NONE),
    /** What a message allocates once the optimising compiler has removed what it can. It takes a JVM of its own. */
    COMPILED_BYTES("compiled.bytes", "bytes after compilation", Argument.NONE),
    /** The methods that messages run, and that are too long for the JIT to compile, by name. */
    UNCOMPILED_METHODS("uncompiled.methods", "methods too long to compile", Argument.NONE),
    /** System calls that write to a socket. */
    SOCKET_WRITES("socket.writes", "socket writes", Argument.NONE),
    /** Bytes written to sockets. */
    SOCKET_BYTES_WRITTEN("socket.bytes.written", "bytes sent", Argument.NONE),
    /** Bytes read from sockets. */
    SOCKET_BYTES_READ("socket.bytes.read", "bytes received", Argument.NONE),
    /** Connections opened. */
    SOCKET_CONNECTIONS("socket.connections", "connections opened", Argument.NONE),
    /** Writes to a peer that are followed by a wait for its answer. */
    SOCKET_ROUND_TRIPS("socket.roundtrips", "round trips", Argument.NONE),
    /** Writes that Nagle's algorithm can hold back, because {@code TCP_NODELAY} is off. */
    SOCKET_WRITES_DELAYED("socket.writes.delayed", "writes that TCP may delay", Argument.NONE),
    /** The real time spent waiting for answers, by peer. */
    SOCKET_MICROS("socket.micros", "microseconds blocked on peers", Argument.NONE),
    /** System calls that write to a file. */
    FILE_WRITES("file.writes", "file writes", Argument.NONE),
    /** Bytes written to files. */
    FILE_BYTES_WRITTEN("file.bytes.written", "bytes written to files", Argument.NONE),
    /** System calls that read from a file. */
    FILE_READS("file.reads", "file reads", Argument.NONE),
    /** Bytes read from files. */
    FILE_BYTES_READ("file.bytes.read", "bytes read from files", Argument.NONE),
    /** System calls that force a file to the disk. */
    FILE_SYNCS("file.syncs", "file syncs", Argument.NONE),
    /** Other calls to the file system, such as open, stat and rename. */
    FILE_OPERATIONS("file.operations", "other file operations", Argument.NONE),
    /** SQL statements executed through JDBC, by their text without literals. */
    SQL_STATEMENTS("sql.statements", "SQL statements", Argument.NONE),
    /** The rows that the program has read from the results of its queries. */
    SQL_ROWS("sql.rows", "SQL rows", Argument.NONE),
    /** Transactions committed through JDBC. */
    SQL_COMMITS("sql.commits", "SQL commits", Argument.NONE),
    /** The real time that statements took, by their text. */
    SQL_MICROS("sql.micros", "microseconds blocked on SQL", Argument.NONE),
    /** Outgoing HTTP and gRPC calls. */
    HTTP_CALLS("http.calls", "HTTP calls", Argument.NONE),
    /** Sleeps, and waits that ran into their timeout. */
    WAITS("waits", "waits", Argument.NONE),
    /** The time that those waits asked for. */
    WAIT_MICROS("waits.micros", "microseconds of waiting", Argument.NONE),
    /** Tasks handed to another thread. */
    HANDOFFS("handoffs", "task handoffs", Argument.NONE),
    /** Threads started. */
    THREADS_STARTED("threads.started", "threads started", Argument.NONE),
    /** An estimate of the instructions on the program's threads that are not counted. It has a steady value only. */
    BACKGROUND("background.instructions", "instructions on other threads", Argument.NONE),
    /** An estimate of the bytes that the program's uncounted threads allocate. */
    BACKGROUND_BYTES("background.bytes", "bytes on other threads", Argument.NONE),

    /** An estimate of the SQL statements that those threads execute. */
    BACKGROUND_SQL("background.sql.statements", "SQL statements on other threads", Argument.NONE),

    /** An estimate of the transactions that they commit. */
    BACKGROUND_COMMITS("background.sql.commits", "SQL commits on other threads", Argument.NONE),

    /** An estimate of their HTTP calls. */
    BACKGROUND_HTTP("background.http.calls", "HTTP calls on other threads", Argument.NONE),

    /** An estimate of their file syncs. */
    BACKGROUND_SYNCS("background.file.syncs", "file syncs on other threads", Argument.NONE),
    /** Monitors entered and {@code java.util.concurrent} locks acquired, by kind. */
    LOCKS("locks", "locks taken", Argument.NONE),
    /** The different locks that a message takes and that earlier messages took too, by lock. */
    LOCKS_SHARED("locks.shared", "shared locks", Argument.NONE),
    /** Instructions executed while holding such a lock. */
    LOCKS_INSTRUCTIONS("locks.instructions", "instructions under shared locks", Argument.NONE),
    /** The different read locks that a message takes and that earlier messages took too, by lock. */
    LOCKS_READ("locks.read", "shared read locks", Argument.NONE),
    /** Exceptions created. */
    EXCEPTIONS("exceptions", "exceptions", Argument.NONE),
    /** The frames in the stack traces of those exceptions. */
    EXCEPTION_FRAMES("exceptions.frames", "stack frames captured", Argument.NONE),
    /** Classes that messages keep defining, as for lambdas, proxies and scripts. It has a steady value only. */
    CLASSES("classes", "classes defined", Argument.NONE),

    /** Calls of native methods, by method. */
    NATIVE_CALLS("native.calls", "native calls", Argument.NONE),
    /** Bytes copied by {@code System.arraycopy} and similar native methods. */
    BYTES_COPIED("bytes.copied", "bytes copied", Argument.NONE),
    /** Bytes that the JDK hashes, searches, compares or converts without running counted instructions. */
    BYTES_PROCESSED("bytes.processed", "bytes processed in bulk", Argument.NONE),
    /** Calls of one method, or of any implementation of it. */
    CALLS("calls", "calls", Argument.METHOD);

    private final String key;
    private final String plural;
    private final Argument argument;

    MetricType(String key, String plural, Argument argument) {
        this.key = key;
        this.plural = plural;
        this.argument = argument;
    }

    /** What a label holds in parentheses.  */
    enum Argument {
        NONE("", ""),
        METHOD(
                "(package.Class#method)",
                "\\([\\p{javaJavaIdentifierPart}.]+#(<init>|[\\p{javaJavaIdentifierPart}-]+)\\)");

        final String syntax;
        final String pattern;

        Argument(String syntax, String pattern) {
            this.syntax = syntax;
            this.pattern = pattern;
        }
    }

    /** The name in limits, files and JSON, without an argument. It never changes once released. */
    public String key() {
        return key;
    }

    /** The unit, such as {@code objects}. */
    public String plural() {
        return plural;
    }

    /** The growth that a newly saved baseline allows unless the user sets a limit, such as {@code +5%}, or {@code +5%+0.2} with a floor per message; empty for any growth. */
    public Optional<String> defaultLimit() {
        return LimitProfile.PROGRAM.growth(this);
    }

    /** Whether the agent only counts it on request. */
    public boolean onRequest() {
        return argument != Argument.NONE;
    }

    /** Whether it is a metric without an argument, besides the three standard ones. They never decide exactness. */
    public boolean isBuiltIn() {
        return !onRequest() && this != INSTRUCTIONS && this != OBJECTS && this != BYTES;
    }

    /** Whether it is memory that stays in use. That has a steady value only, and belongs to no method. */
    public boolean isRetained() {
        return this == RETAINED_OBJECTS || this == RETAINED_BYTES || this == RETAINED_DIRECT;
    }

    /** Whether it is the peak memory, which takes a JVM of its own. */
    public boolean isPeak() {
        return this == PEAK_BYTES;
    }

    /** Whether it says what the JIT makes of the code, and not what the code does. It has a steady value only. */
    public boolean isAboutTheJit() {
        return this == COMPILED_BYTES || this == UNCOMPILED_METHODS;
    }

    /** Whether it is the estimate of time, which is computed from the other counts and a table of prices. */
    public boolean isTime() {
        return this == TIME;
    }

    /** Whether the counted methods, lines and call paths each have a share of it. */
    public boolean belongsToMethods() {
        return !isRetained() && !isPeak() && !isMeasured() && !isBackground() && !isAboutTheJit() && this != CLASSES;
    }

    /** Whether it is an estimate for the threads that are not counted. */
    public boolean isBackground() {
        return key.startsWith("background.");
    }

    /** Whether it has a value for whole runs, and not only one per message. */
    public boolean coversWholeRuns() {
        return belongsToMethods() && !isTime();
    }

    /** Whether it counts waiting, of which an idle thread does more on a slower machine. */
    public boolean isWaiting() {
        return this == WAITS || this == WAIT_MICROS;
    }

    /** Whether loading a class adds to this built-in metric, so that a suite must tell its one-time work apart. */
    public boolean growsWithClassLoading() {
        return this == FILE_READS
                || this == FILE_BYTES_READ
                || this == FILE_OPERATIONS
                || this == EXCEPTIONS
                || this == BYTES_PROCESSED;
    }

    /** Whether it is read from a real clock instead of being counted, so that it depends on the machine and its load. */
    public boolean isMeasured() {
        return this == SOCKET_MICROS || this == SQL_MICROS;
    }

    /** Whether baseline files keep its items, such as the text of each SQL statement. */
    public boolean hasStoredItems() {
        return this == SQL_STATEMENTS
                || this == UNCOMPILED_METHODS
                || this == LOCKS_SHARED
                || this == LOCKS_READ
                || this == LOCKS_INSTRUCTIONS
                || isRetained();
    }

    /** How users write it, such as {@code calls(package.Class#method)}. */
    public String syntax() {
        return (this == OBJECTS ? plural : key) + argument.syntax;
    }

    boolean matches(String label) {
        return onRequest()
                ? label.startsWith(key) && label.substring(key.length()).matches(argument.pattern)
                : label.equals(key);
    }
}
