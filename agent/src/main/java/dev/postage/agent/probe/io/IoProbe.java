package dev.postage.agent.probe.io;

import dev.postage.agent.boot.PostageExchanges;
import dev.postage.agent.boot.PostageIo;
import dev.postage.agent.boot.PostageSocket;
import dev.postage.agent.boot.PostageSocketTable;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.EventLoops;
import dev.postage.agent.sites.BuiltInMetric;
import java.io.File;
import java.util.Optional;

/**
 * Counts socket and file I/O where it leaves the JVM: at the calls of the native methods of the JDK and of Netty. A native
 * method cannot be instrumented itself, so the code goes into its callers.
 *
 * <p>A transfer such as {@code FileChannel.transferTo} counts as both reading and writing. Reads from sockets count
 * only in bytes, because two replies may arrive in one read. With TLS, the bytes are the encrypted ones.
 *
 * <p>It does not count the waking of a selector, a {@code Pipe}, access to mapped files, the syncs implied by {@code
 * SYNC} or {@code DSYNC}, the connection implied by TCP Fast Open, or the I/O of the JVM, the agent and excluded
 * classes.
 */
public final class IoProbe implements Probe {
    /** The JDK for Windows has other native methods. Those for Linux and macOS share theirs. */
    private final boolean windows = File.separatorChar == '\\';

    private final JdkCalls jdk = new JdkCalls();
    private final NettyCalls netty = new NettyCalls();

    /** Initialises all classes that counting I/O needs. */
    public IoProbe() {
        initialize(
                PostageIo.class, IoEmitter.class, Natives.class, Bypass.class, ChannelEntries.class, BootCalls.class);
        initialize(
                PostageSocket.class,
                PostageSocketTable.class,
                PostageExchanges.class,
                WriteQueueEmitter.class,
                EventLoops.class);
    }

    private static void initialize(Class<?>... types) {
        try {
            for (Class<?> type : types) {
                Class.forName(type.getName(), true, type.getClassLoader());
            }
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("a class of the agent is missing", e);
        }
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        if (windows) {
            return Optional.empty();
        }
        Optional<MetricEmitter> bypass = Bypass.onInstantiating(type.name());
        if (bypass.isPresent()) {
            return bypass;
        }
        if (EventLoops.isWriteQueue(type.name())) {
            return Optional.of(new WriteQueueEmitter());
        }
        Optional<NativeTable> natives = jdk.nativesOf(type.name());
        if (natives.isEmpty()) {
            natives = netty.nativesOf(type.name());
        }
        if (natives.isPresent()) {
            return Optional.of(new IoEmitter(type.name(), jdk, natives.get(), Natives.of(type.reader())));
        }
        if (jdk.mayBeCalledBy(type)) {
            return Optional.of(new IoEmitter(type.name(), jdk, new NativeTable(), Natives.NONE));
        }
        return Optional.empty();
    }

    @Override
    public String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        if (PostageSocketTable.incomplete && needsSocketTable(metric)) {
            return "Postage cannot follow the connections of the old Socket (jdk.net.usePlainSocketImpl).";
        }
        if (metric.label().startsWith("socket.")) {
            return problem("socket", PostageIo.uncountedSockets);
        }
        return metric.label().startsWith("file.") ? problem("file", PostageIo.uncountedFiles) : "";
    }

    private static boolean needsSocketTable(BuiltInMetric metric) {
        return metric == BuiltInMetric.SOCKET_ROUND_TRIPS
                || metric == BuiltInMetric.SOCKET_WRITES_DELAYED
                || metric == BuiltInMetric.SOCKET_MICROS
                || metric == BuiltInMetric.SQL_MICROS
                || metric == BuiltInMetric.SOCKET_OPTIONS;
    }

    /** @param uncounted null if everything was counted */
    private String problem(String kind, String uncounted) {
        if (windows) {
            return "Postage does not count " + kind + " I/O on Windows.";
        }
        return uncounted == null ? "" : "Postage cannot count the " + kind + " I/O of " + uncounted + ".";
    }
}
