package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the throwables that are created and the stack frames that they capture, both inside {@code Throwable}.
 *
 * <p>The JVM creates {@code StackOverflowError} and its preallocated {@code OutOfMemoryError}s without a constructor,
 * so they are missed.
 */
public final class ExceptionProbe implements Probe, MetricEmitter {
    private static final String THROWABLE = "java/lang/Throwable";

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return type.name().equals(THROWABLE) ? Optional.of(this) : Optional.empty();
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        // every chain of constructors ends in this call, exactly once
        if (code.name().equals("<init>")
                && call.name().equals("<init>")
                && call.owner().equals("java/lang/Object")) {
            code.increment(BuiltInMetric.EXCEPTIONS);
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        // the native overload, which sets the depth and returns its receiver
        if (call.name().equals("fillInStackTrace") && call.descriptor().equals("(I)Ljava/lang/Throwable;")) {
            code.visitor().visitInsn(Opcodes.DUP); // this, this
            code.visitor().visitFieldInsn(Opcodes.GETFIELD, THROWABLE, "depth", "I"); // this, frames
            code.visitor().visitInsn(Opcodes.I2L); // this, frames
            code.add(BuiltInMetric.EXCEPTION_FRAMES); // this
        }
    }
}
