package dev.postage.agent.runtime;

import dev.postage.agent.boot.PostageContacts;
import dev.postage.agent.boot.PostageDeliveries;
import dev.postage.agent.boot.PostageThread;
import dev.postage.agent.boot.PostageThreads;
import dev.postage.agent.cache.InstrumentedClassCache;
import dev.postage.agent.collect.ExitWriter;
import dev.postage.agent.collect.snapshot.SnapshotRecorder;
import dev.postage.agent.instrument.plan.DeliveryPoints;
import dev.postage.agent.options.AgentOptions;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.lang.instrument.UnmodifiableClassException;
import java.util.ArrayList;
import java.util.List;

/**
 * Lets one JVM measure several tests in turn. Each gets its own delivery points, snapshots and counts file. The counters
 * themselves are never reset, so only differences between the snapshots of one test mean anything. Not thread-safe; the
 * caller must be muted.
 */
public record SharedJvm(
        Instrumentation vm,
        DeliveryPoints deliveryPoints,
        SnapshotRecorder recorder,
        ExitWriter counts,
        InstrumentedClassCache cache) {
    /**
     * The number of new classes from which the cache is saved. Instrumenting fewer again is quicker than writing it.
     */
    private static final int WORTH_SAVING = 500;

    /**
     * Prepares for the deliveries of the next test.
     *
     * @param text agent options, of which {@code delivery}, {@code inside} and {@code expect} are used
     * @throws IllegalArgumentException if they are malformed
     * @throws IllegalStateException if a class that they name cannot be instrumented again
     */
    void begin(String text) {
        AgentOptions options = AgentOptions.parse(text);
        List<Class<?>> affected = new ArrayList<>();
        addNamedClasses(affected);
        deliveryPoints.replace(options.deliveries(), options.inside());
        addNamedClasses(affected);
        try {
            vm.retransformClasses(affected.toArray(new Class<?>[0]));
        } catch (UnmodifiableClassException e) {
            throw new IllegalStateException(e);
        }
        recorder.forget();
        PostageDeliveries.expected = options.expected();
    }

    /** Writes the counts file of the test. */
    void end() {
        // the files that the agent writes are not the program's
        PostageContacts.end();
        counts.run();
        saveClasses();
        PostageContacts.begin(true);
    }

    /** Saves the class cache, because the test may next need a JVM of its own, which can reuse the classes. */
    private void saveClasses() {
        PostageThread state = PostageThreads.mute();
        try {
            if (cache.unsaved() >= WORTH_SAVING) {
                cache.save();
            }
        } catch (IOException e) {
            // it is tried again at exit, where a failure is reported
            return;
        } finally {
            PostageThreads.unmute(state);
        }
    }

    private void addNamedClasses(List<Class<?>> affected) {
        List<String> names = deliveryPoints.replacedClasses();
        for (Class<?> type : names.isEmpty() ? new Class<?>[0] : vm.getAllLoadedClasses()) {
            if (isOrExtends(type, names) && vm.isModifiableClass(type) && !affected.contains(type)) {
                affected.add(type);
            }
        }
    }

    /** Whether a class is named or is a direct subtype of a named one, since a delivery point applies to both. */
    private static boolean isOrExtends(Class<?> type, List<String> names) {
        for (Class<?> implemented : type.getInterfaces()) {
            if (names.contains(implemented.getName())) {
                return true;
            }
        }
        return names.contains(type.getName())
                || (type.getSuperclass() != null
                        && names.contains(type.getSuperclass().getName()));
    }
}
