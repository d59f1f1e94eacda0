package dev.postage.agent.boot;

/**
 * Follows requests and answers on stream sockets. Instrumented code calls it around each native read and write, with the file
 * descriptor and its {@linkplain PostageIo#SOCKET kind}. Nothing here is counted.
 */
public final class PostageExchanges {
    private PostageExchanges() {}

    /** Called before a write, because another thread may read the answer before the write returns. */
    public static void writes(int descriptor, int kind) {
        PostageSocket socket = find(descriptor, kind);
        if (socket != null && !socket.accepted) {
            socket.waitingSinceNs = System.nanoTime();
            socket.unanswered = true;
            PostageAnswers.expects(socket);
        }
    }

    /** Returns how many of these writes TCP may delay. */
    public static long wrote(long writes, int descriptor, int kind) {
        PostageSocket socket = find(descriptor, kind);
        if (socket == null || writes <= 0) {
            return 0;
        }
        record(PostageSocketTable.optionsItemOf(socket), 0, 1);
        return socket.delays ? writes : 0;
    }

    /** A blocking read begins, so whatever the program has done since its request was not waiting. */
    public static void blocks(int descriptor) {
        PostageSocket socket = PostageSocketTable.find(descriptor);
        if (socket != null) {
            socket.waitingSinceNs = 0;
        }
    }

    /** Called before a read. If that finds no data, the wait continues in a selector or a parked thread. */
    public static void reads(int descriptor, int kind) {
        PostageSocket socket = find(descriptor, kind);
        if (socket != null && !socket.accepted && socket.waitingSinceNs == 0) {
            socket.waitingSinceNs = System.nanoTime();
        }
    }

    /** Returns 1 if this read has completed a round trip that belongs to the current thread, and otherwise 0. */
    public static long read(long bytes, int descriptor, int kind) {
        PostageSocket socket = find(descriptor, kind);
        if (socket == null || bytes <= 0) {
            return 0;
        }
        boolean answered = socket.unanswered;
        socket.unanswered = false;
        if (PostageAnswers.arrived(socket)) {
            answered = false;
            socket.waitingSinceNs = 0;
        }
        endWait(socket);
        record(PostageSocketTable.optionsItemOf(socket), 0, 1);
        return answered ? 1 : 0;
    }

    private static void endWait(PostageSocket socket) {
        long sinceNs = socket.waitingSinceNs;
        if (sinceNs != 0) {
            socket.waitingSinceNs = 0;
            long micros = (System.nanoTime() - sinceNs) / 1_000;
            record(socket.peerItem, 0, micros);
            PostageSqlCalls sql = PostageThreads.current().primary().sqlCalls;
            if (sql != null) {
                record(sql.runningItem(), PostageSql.MICROS_SLOT, micros);
            }
        }
    }

    /** Adds an amount to an item. Such items belong to no method, so they are not recorded with call trees. */
    static void record(int item, int slot, long amount) {
        if (item >= 0 && amount > 0 && !PostageTree.on && PostageThreads.current().primaryCounters == null) {
            PostageCounters.page(item)[slot] += amount;
        }
    }

    /** A file or pipe may have the descriptor of a socket that was closed. */
    private static PostageSocket find(int descriptor, int kind) {
        return kind == PostageIo.SOCKET && !PostageThreads.current().primary().inPipe
                ? PostageSocketTable.find(descriptor)
                : null;
    }
}
