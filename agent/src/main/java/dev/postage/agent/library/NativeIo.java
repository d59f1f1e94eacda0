package dev.postage.agent.library;

/** The libraries that do I/O in native code of their own, past the JDK. Class names are internal names. Thread-safe. */
public final class NativeIo {
    /** Netty finds its native library only if a relocated copy keeps this part of its names. */
    private static final String NETTY = "io/netty/";

    /** By a class that is only instantiated if the library is really used. */
    private static final LiteralMap<String> SOCKETS = new LiteralMap<>();

    private static final LiteralMap<String> FILES = new LiteralMap<>();

    static {
        SOCKETS.put(NETTY + "channel/uring/AbstractIoUringChannel", "Netty's io_uring transport");
        SOCKETS.put(NETTY + "incubator/channel/uring/AbstractIOUringChannel", "Netty's io_uring transport");
        SOCKETS.put("org/apache/tomcat/util/net/AprEndpoint", "Tomcat's APR connector");
        SOCKETS.put("org/conscrypt/ConscryptFileDescriptorSocket", "Conscrypt's file descriptor sockets");
        SOCKETS.put("org/newsclub/net/unix/AFUNIXSocketImpl", "junixsocket");
        SOCKETS.put("jnr/unixsocket/UnixSocketChannel", "jnr-unixsocket");
        SOCKETS.put("software/amazon/awssdk/crt/io/ClientBootstrap", "the AWS Common Runtime");
        FILES.put("org/rocksdb/RocksDB", "RocksDB");
        FILES.put("org/sqlite/core/NativeDB", "SQLite");
        FILES.put("org/duckdb/DuckDBConnection", "DuckDB");
        FILES.put("org/lmdbjava/Env", "LMDB");
        FILES.put("org/apache/activemq/artemis/nativo/jlibaio/LibaioFile", "the libaio journal of ActiveMQ Artemis");
    }

    private NativeIo() {}

    /** The name of a class within Netty or a relocated copy, such as {@code channel/unix/Socket}; empty for other classes. */
    public static String withinNetty(String className) {
        int start = className.lastIndexOf(NETTY);
        return start < 0 ? "" : className.substring(start + NETTY.length());
    }

    /** Whether a class belongs to a native transport, whose natives each make one system call. */
    public static boolean isTransport(String className) {
        return withinNetty(className).startsWith("channel/");
    }

    /** What uses sockets that the agent cannot see once this class is instantiated, in words for the user; otherwise empty. */
    public static String hidesSockets(String className) {
        return SOCKETS.getOrDefault(className.substring(Math.max(0, className.lastIndexOf(NETTY))), "");
    }

    /** Like {@link #hidesSockets}, for files. */
    public static String hidesFiles(String className) {
        return FILES.getOrDefault(className, "");
    }
}
