package dev.postage.agent.probe.threads;

import dev.postage.agent.boot.PostageCounters;
import dev.postage.agent.boot.PostageDeliveries;
import dev.postage.agent.boot.PostageSharedLocks;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the long-lived locks that messages take, and the instructions that run while one is held.
 *
 * <p>Those instructions are charged to the outermost lock. If a helper method takes the lock and returns, its caller's
 * own instructions are missed, but not those of the methods that the caller calls.
 *
 * <p>Locks inside {@code java.util.concurrent} (except the copy-on-write collections), NIO channels, {@code Thread} and
 * reference queues are left out because they follow timing. So are {@code StringBuffer}, {@code Throwable} and the
 * streams on arrays, which two threads hardly ever use at once.
 */
public final class SharedLockProbe implements Probe {
    private static final int VERSION_OFFSET = 6;

    /** The locks that these classes take are left out. Each entry is the beginning of an internal name. */
    private static final String[] IGNORED = {
        // whether these take a lock depends on timing, hash codes or the garbage collector
        "java/util/concurrent/",
        "java/lang/ref/",
        "java/lang/Thread",
        "sun/nio/ch/",
        // these are reused to save allocations, but hardly ever by two threads at once
        "java/lang/StringBuffer",
        "java/lang/Throwable",
        "java/io/ByteArray",
        "java/io/CharArray"
    };

    public SharedLockProbe() {
        SharedLockEmitter.initialize();
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        boolean classConstants = type.reader().readUnsignedShort(VERSION_OFFSET) >= Opcodes.V1_5;
        return isIgnored(type.name())
                ? Optional.empty()
                : Optional.of(new SharedLockEmitter(type.reader(), classConstants));
    }

    private static boolean isIgnored(String className) {
        for (String prefix : IGNORED) {
            if (className.startsWith(prefix)) {
                return !className.startsWith("java/util/concurrent/CopyOnWrite");
            }
        }
        return false;
    }

    @Override
    public String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        if (metric == BuiltInMetric.LOCKS_INSTRUCTIONS && PostageCounters.skipsSections) {
            return "it slows a JVM down, so it needs the agent option metrics=locks.instructions.";
        }
        boolean own = metric == BuiltInMetric.LOCKS_SHARED
                || metric == BuiltInMetric.LOCKS_READ
                || metric == BuiltInMetric.LOCKS_INSTRUCTIONS;
        return own && !PostageDeliveries.separateRows && !PostageSharedLocks.sawMessages()
                ? "Postage needs to know where a message begins. Name the handler with --delivery."
                : "";
    }
}
