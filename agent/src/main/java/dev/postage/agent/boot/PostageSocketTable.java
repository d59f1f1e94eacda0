package dev.postage.agent.boot;

import jdk.internal.misc.Unsafe;

/**
 * The stream sockets by file descriptor. An entry stays until another socket gets its descriptor, so closing needs no hook.
 * Instrumented code calls the static methods, which pass each event to the agent's subclass with counting muted. Negative
 * descriptors stand for failed calls.
 */
public abstract class PostageSocketTable {
    /** The type of a socket that is not followed, such as one for datagrams. Equal to {@code false}. */
    public static final int OTHER = 0;

    /** The type of a TCP socket. Equal to {@code true}. */
    public static final int TCP = 1;

    /** The type of a Unix domain stream socket. */
    public static final int UNIX = 2;

    /** Must be set before anything is instrumented. */
    public static PostageSocketTable instance;

    /** Where a {@code FileDescriptor} keeps its number; must be set before anything is instrumented. */
    public static long descriptorOffset;

    /** Whether the program has used sockets that are counted, but missing from this table. */
    public static volatile boolean incomplete;

    private static final Unsafe UNSAFE = Unsafe.getUnsafe();

    private static volatile PostageSocket[] sockets = new PostageSocket[256];
    private static volatile int answersClass = PostageSocket.UNSET;

    /** The number of a {@code FileDescriptor}; -1 for null. */
    public static int number(Object descriptor) {
        return descriptor == null ? -1 : UNSAFE.getInt(descriptor, descriptorOffset);
    }

    /** A socket of one of the three types has been created. */
    public static void opened(int descriptor, int type) {
        if (descriptor >= 0) {
            PostageThread state = PostageThreads.mute();
            try {
                put(descriptor, type == OTHER ? null : instance.create(type == TCP));
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    /** A listening socket has accepted a connection. */
    public static void accepted(int descriptor, int listener) {
        if (descriptor >= 0) {
            PostageThread state = PostageThreads.mute();
            try {
                put(descriptor, find(listener) == null ? null : instance.acceptFrom(find(listener)));
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    /** A socket is about to connect; see {@link #peerItem}. */
    public static void connects(int descriptor, Object address, int port) {
        PostageSocket socket = find(descriptor);
        if (socket != null) {
            PostageThread state = PostageThreads.mute();
            try {
                socket.peerItem = instance.peerItem(address, port);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    /** An option has been set; see {@link #set}. */
    public static void optionSet(int descriptor, Object option, int value) {
        PostageSocket socket = find(descriptor);
        if (socket != null) {
            PostageThread state = PostageThreads.mute();
            try {
                instance.set(socket, option, value);
            } finally {
                PostageThreads.unmute(state);
            }
        }
    }

    /** Null unless the latest socket with this descriptor was a stream socket. */
    static PostageSocket find(int descriptor) {
        PostageSocket[] all = sockets;
        return descriptor >= 0 && descriptor < all.length ? all[descriptor] : null;
    }

    /** Names the options only when the socket is used, by which time it usually has them all. */
    static int optionsItemOf(PostageSocket socket) {
        int item = socket.optionsItem;
        if (item == PostageSocket.UNSET) {
            PostageThread state = PostageThreads.mute();
            try {
                item = instance.optionsItem(socket);
                socket.optionsItem = item;
            } finally {
                PostageThreads.unmute(state);
            }
        }
        return item;
    }

    /** The class number of the page for {@link PostageAnswers}. It is assigned on first use, since most programs need none. */
    static int answersClass() {
        if (answersClass == PostageSocket.UNSET) {
            PostageThread state = PostageThreads.mute();
            try {
                answersClass = instance.answersPage();
            } finally {
                PostageThreads.unmute(state);
            }
        }
        return answersClass;
    }

    private static synchronized void put(int descriptor, PostageSocket socket) {
        PostageSocket[] all = sockets;
        if (descriptor >= all.length) {
            all = new PostageSocket[2 * descriptor];
            System.arraycopy(sockets, 0, all, 0, sockets.length);
        }
        all[descriptor] = socket;
        sockets = all;
    }

    /** A socket with default options. */
    protected abstract PostageSocket create(boolean tcp);

    /** An accepted socket, which inherits its listener's options. */
    protected abstract PostageSocket acceptFrom(PostageSocket listener);

    /** Records an option, whose {@code toString} gives a name such as {@code TCP_NODELAY}. */
    protected abstract void set(PostageSocket socket, Object option, int value);

    /** The item of a peer. Its address is an {@code InetAddress}, the 16 bytes of an IPv6 address, or null for a Unix domain socket. */
    protected abstract int peerItem(Object address, int port);

    /** The item that describes the socket's current options. */
    protected abstract int optionsItem(PostageSocket socket);

    /** The class number of a page with the slots of {@link PostageAnswers}; always the same. */
    protected abstract int answersPage();
}
