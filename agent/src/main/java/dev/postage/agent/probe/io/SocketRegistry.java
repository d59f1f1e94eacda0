package dev.postage.agent.probe.io;

import dev.postage.agent.boot.PostageAnswers;
import dev.postage.agent.boot.PostagePages;
import dev.postage.agent.boot.PostageSocket;
import dev.postage.agent.boot.PostageSocketTable;
import dev.postage.agent.sites.BuiltInMetric;
import dev.postage.agent.sites.ClassSites;
import dev.postage.agent.sites.MethodSite;
import dev.postage.agent.sites.MetricSite;
import dev.postage.agent.sites.SiteRegistry;
import java.io.FileDescriptor;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import jdk.internal.misc.Unsafe;

/** Keeps the options of sockets, and assigns class numbers to peers and sets of options, so that they can be items. Thread-safe. */
public final class SocketRegistry extends PostageSocketTable {
    /** The options that affect speed or the life of a connection. The first {@link #SWITCHES} are either on or off. */
    private static final String[] OPTIONS = {
        "TCP_NODELAY", "TCP_CORK", "TCP_QUICKACK", "SO_KEEPALIVE", "SO_SNDBUF", "SO_RCVBUF", "SO_LINGER"
    };

    private static final int SWITCHES = 4;
    private static final int NO_DELAY = 0;
    private static final int CORK = 1;

    /** From here on, operating systems hand out ports that differ from run to run. */
    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    /** How many peers, and how many sets of options, get an item of their own. */
    private static final int MOST_ITEMS = 200;

    private final SiteRegistry registry;
    private final Map<String, Integer> peers = new HashMap<>();
    private final Map<String, Integer> optionSets = new HashMap<>();
    private int answersPage = PostageSocket.UNSET;

    private SocketRegistry(SiteRegistry registry) {
        this.registry = registry;
    }

    /** Must be called before anything is instrumented. */
    public static void install(SiteRegistry registry) {
        descriptorOffset = Unsafe.getUnsafe().objectFieldOffset(FileDescriptor.class, "fd");
        instance = new SocketRegistry(registry);
    }

    @Override
    protected PostageSocket create(boolean tcp) {
        int[] options = new int[OPTIONS.length];
        Arrays.fill(options, PostageSocket.UNSET);
        PostageSocket socket = new PostageSocket(tcp, false, options);
        socket.delays = tcp;
        return socket;
    }

    @Override
    protected PostageSocket acceptFrom(PostageSocket listener) {
        PostageSocket socket = new PostageSocket(listener.tcp, true, listener.options.clone());
        socket.delays = listener.delays;
        return socket;
    }

    @Override
    protected void set(PostageSocket socket, Object option, int value) {
        String name = option.toString();
        for (int i = 0; i < OPTIONS.length; i++) {
            if (OPTIONS[i].equals(name)) {
                socket.options[i] = value < 0 || (i < SWITCHES && value == 0) ? PostageSocket.UNSET : value;
                socket.delays = socket.tcp && (socket.options[NO_DELAY] < 0 || socket.options[CORK] > 0);
                socket.optionsItem = PostageSocket.UNSET;
            }
        }
    }

    @Override
    protected int optionsItem(PostageSocket socket) {
        StringBuilder options = new StringBuilder();
        for (int i = 0; i < OPTIONS.length; i++) {
            if (socket.options[i] >= 0) {
                options.append(' ').append(OPTIONS[i]).append(i < SWITCHES ? "" : "=" + socket.options[i]);
            }
        }
        String kind = (socket.accepted ? "accepted " : "outgoing ") + (socket.tcp ? "TCP" : "Unix socket");
        return number(
                optionSets,
                BuiltInMetric.SOCKET_OPTIONS,
                kind + " with" + (options.length() == 0 ? " default options" : options));
    }

    @Override
    protected int peerItem(Object address, int port) {
        return number(peers, BuiltInMetric.SOCKET_MICROS, peerName(address, port));
    }

    @Override
    protected synchronized int answersPage() {
        if (answersPage == PostageSocket.UNSET) {
            ClassSites sites = new ClassSites(
                    "java.nio.channels.Channel",
                    PostageAnswers.ROUND_TRIPS_SLOT + 1,
                    List.of(new MethodSite("<answer>", "()V", PostageAnswers.METHOD_SLOT, 0)),
                    List.of(),
                    List.of(new MetricSite(
                            0, BuiltInMetric.SOCKET_ROUND_TRIPS.number(), PostageAnswers.ROUND_TRIPS_SLOT, "")));
            answersPage = registry.add(sites, Optional.empty());
            PostagePages.reserve(answersPage, sites.slots());
        }
        return answersPage;
    }

    /** Leaves out host names and paths, which may come from a secret. */
    static String peerName(Object address, int port) {
        if (address == null) {
            return "a Unix socket";
        }
        String text = address instanceof byte[] bytes ? format(bytes) : address.toString();
        String host = text.substring(text.lastIndexOf('/') + 1);
        return (host.indexOf(':') < 0 ? host : "[" + host + "]") + (port < FIRST_EPHEMERAL_PORT ? ":" + port : ":*");
    }

    /** Formats an IPv6 address, or the IPv4 address that is mapped into it, as {@code InetAddress} does. */
    private static String format(byte[] address) {
        StringBuilder groups = new StringBuilder();
        for (int i = 0; i + 1 < address.length; i += 2) {
            groups.append(i == 0 ? "" : ":")
                    .append(Integer.toHexString((address[i] & 255) << 8 | (address[i + 1] & 255)));
        }
        String text = groups.toString();
        return text.startsWith("0:0:0:0:0:ffff:")
                ? (address[12] & 255) + "." + (address[13] & 255) + "." + (address[14] & 255) + "."
                        + (address[15] & 255)
                : text;
    }

    private synchronized int number(Map<String, Integer> numbers, BuiltInMetric metric, String name) {
        String item = numbers.size() < MOST_ITEMS || numbers.containsKey(name) ? name : "(other connections)";
        Integer known = numbers.get(item);
        if (known == null) {
            ClassSites sites = ClassSites.ofItem(metric, item);
            known = registry.add(sites, Optional.empty());
            PostagePages.reserve(known, sites.slots());
            numbers.put(item, known);
        }
        return known;
    }
}
