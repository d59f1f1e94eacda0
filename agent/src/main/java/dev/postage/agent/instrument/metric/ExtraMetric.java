package dev.postage.agent.instrument.metric;

import dev.postage.agent.sites.RequestedMetric;
import java.util.Optional;

/**
 * A metric that is counted at places in the code, in addition to instructions, objects and bytes. An implementation only decides
 * where to count and how much; snapshots, call paths, per-test costs, the class cache and the counts file need no change.
 *
 * <p>It runs inside the measured JVM on any thread. It must not use lambdas or load classes of the JDK that the agent does not
 * load anyway.
 */
public interface ExtraMetric extends RequestedMetric {
    /**
     * The emitter for a class, or empty if the metric leaves the class alone. Called for every class that is loaded, including
     * those that are excluded or come from the class cache, so it should be fast.
     *
     * <p>The emitted code must depend only on the class file, the metric's label and its index, because it is cached.
     *
     * @param className internal name with slashes
     */
    Optional<MetricEmitter> emitterFor(String className, byte[] classFile);

    /** Called once, after the classes loaded so far have been instrumented and before the program starts. */
    default void start() {}
}
