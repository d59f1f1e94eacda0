package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/** Works out how much a native call has read or written, for the branch-free code that counts I/O. Nothing here is counted. */
public final class PostageIo {
    /** The kind of endpoint whose I/O is not counted. */
    public static final int NEITHER = 0;

    /** The kind of endpoint that counts towards the socket metrics. */
    public static final int SOCKET = 1;

    /** The kind of endpoint that counts towards the file metrics. */
    public static final int FILE = 2;

    /** Names something that used sockets without being counted; null if nothing did. */
    public static volatile String uncountedSockets;

    /** Names something that used files without being counted; null if nothing did. */
    public static volatile String uncountedFiles;

    /** The class of a pipe's writing end; null until there is one, so that the agent never loads it. */
    public static volatile Class<?> pipeSink;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private PostageIo() {}

    /** The amount if it is positive and concerns the wanted kind of endpoint; otherwise 0. Errors are negative amounts. */
    public static long share(long amount, int kind, int wanted) {
        return amount > 0 && kind == wanted && !state().inPipe ? amount : 0;
    }

    /** Adds 1 to a counter if the condition holds, unless the thread is using a pipe. */
    public static void countIf(boolean condition, long[] counters, int slot) {
        if (condition && !state().inPipe) {
            counters[slot]++;
        }
    }

    /** 1 if the amount is positive, otherwise 0. */
    public static long once(long amount) {
        return amount > 0 ? 1 : 0;
    }

    /** The amount if the status is 0, which means success; otherwise 0. */
    public static long onSuccess(int status, long amount) {
        return status == 0 ? amount : 0;
    }

    /** How many writes of at most {@code chunkBytes} it takes to write {@code bytes}. */
    public static long chunks(long bytes, int chunkBytes) {
        return (bytes + chunkBytes - 1) / chunkBytes;
    }

    /** {@link #SOCKET} or {@link #FILE}. */
    public static int kind(boolean socket) {
        return socket ? SOCKET : FILE;
    }

    /** The current thread starts or stops using a pipe, which the JDK does with the native methods of sockets or files. */
    public static void inPipe(boolean inside) {
        state().inPipe = inside;
    }

    /** The current thread is about to transfer from a file to a channel. The JDK does that natively to files, pipes and sockets. */
    public static void transfersTo(Object channel, boolean file) {
        state().transferTargetKind = channel != null && channel.getClass() == pipeSink ? NEITHER : kind(!file);
    }

    /** The kind of channel that the current thread last passed to {@link #transfersTo}. */
    public static int transferTarget() {
        return state().transferTargetKind;
    }

    /** The size in bytes that a {@code UnixFileAttributes} holds. */
    public static long fileSize(Object attributes) {
        PostageThread state = PostageThreads.mute();
        try {
            return UNSAFE.getLong(attributes, offset(attributes, "st_size"));
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** The bytes of a datagram that Netty has received, given its sender's address; 0 for null. */
    public static long receivedFrom(Object sender) {
        PostageThread state = PostageThreads.mute();
        try {
            return sender == null ? 0 : UNSAFE.getInt(sender, offset(sender, "receivedAmount"));
        } catch (InternalError noSuchField) {
            return unknownDatagrams();
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /**
     * The bytes of the datagrams that Netty has sent or received in one system call.
     *
     * @param number how many there were, or a negative error code
     */
    public static long datagrams(int number, Object[] packets, int first, boolean sent) {
        PostageThread state = PostageThreads.mute();
        try {
            long bytes = 0;
            for (int i = first; i < first + number; i++) {
                // the bytes of a received packet, but the buffers of a sent one
                int count = UNSAFE.getInt(packets[i], offset(packets[i], "count"));
                bytes +=
                        sent ? gathered(UNSAFE.getLong(packets[i], offset(packets[i], "memoryAddress")), count) : count;
            }
            return bytes;
        } catch (InternalError noSuchField) {
            return unknownDatagrams();
        } finally {
            PostageThreads.unmute(state);
        }
    }

    /** Adds up the lengths in a native array of {@code struct iovec}, each of which is a pointer and a length. */
    private static long gathered(long address, int buffers) {
        long bytes = 0;
        for (long i = 0; i < buffers; i++) {
            bytes += UNSAFE.getAddress(address + (2 * i + 1) * Unsafe.ADDRESS_SIZE);
        }
        return bytes;
    }

    private static long unknownDatagrams() {
        uncountedSockets = "the datagrams of an unknown version of a native transport";
        return 0;
    }

    private static long offset(Object holder, String field) {
        return UNSAFE.objectFieldOffset(holder.getClass(), field);
    }

    private static PostageThread state() {
        return PostageThreads.current().primary();
    }
}
