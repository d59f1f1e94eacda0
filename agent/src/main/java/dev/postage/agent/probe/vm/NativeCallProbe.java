package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.classfile.DeclaredMethods;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;

/**
 * Counts the calls of native methods, by method. A native method has no bytecode, so its callers count. Wrapping it in a
 * Java method instead would change stack traces, reflection and the linking of JNI functions.
 */
public final class NativeCallProbe implements Probe {
    private final LoadedNatives loaded = new LoadedNatives();

    /** Initialises the classes that the probe needs. */
    public NativeCallProbe() {
        var unusedMethod = new DeclaredMethods.Method(0, "", "", 0);
        var unusedOwner = JdkNatives.canonical("");
    }

    @Override
    public void inspect(String className, ClassReader reader) {
        loaded.inspect(className, reader);
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return Optional.of(new NativeCallEmitter(type));
    }

    @Override
    public String problem(BuiltInMetric metric, Class<?>[] loadedClasses) {
        return metric == BuiltInMetric.NATIVE_CALLS ? loaded.problem() : "";
    }
}
