package dev.postage.agent.instrument.metric;

import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Counts a family of {@linkplain BuiltInMetric built-in metrics}, such as those of sockets. A probe only decides where to count and
 * how much; snapshots, call paths, per-test costs, the class cache and the counts file need no change.
 *
 * <p>It runs inside the measured JVM on any thread. It must not use lambdas or load classes of the JDK that the agent does not
 * load anyway. Its constructor must initialise all classes that it needs for instrumenting: doing that later would use up the
 * program's identity hash codes, but only in a JVM that misses the class cache.
 *
 * <p>List the internal methods of the JDK that a probe relies on in the resource {@code probed-methods.txt}.
 */
public interface Probe {
    /**
     * The emitter for a class, or empty if the probe leaves the class alone. Not called for a class that comes from the cache, so
     * the emitted code must depend only on the class file. The emitter may be shown a method more than once.
     */
    Optional<MetricEmitter> emitterFor(ProbedClass type);

    /**
     * Sees each class of the program or the JDK before it is defined, even if it is excluded or comes from the cache. It
     * must be quick, and must not affect the emitted code. Of the classes that a JVM starts with, it may see only the name, the
     * supertypes, and the declarations of static and native methods.
     *
     * @param className internal name with slashes
     */
    default void inspect(String className, ClassReader reader) {}

    /**
     * Why the counts of a metric are incomplete in this JVM, in a sentence or two for the user; empty if they are correct or the
     * metric belongs to another probe. The report then leaves the metric out and gives this reason. Called once at exit.
     *
     * @param loadedClasses all classes in the JVM
     */
    default String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        return "";
    }
}
