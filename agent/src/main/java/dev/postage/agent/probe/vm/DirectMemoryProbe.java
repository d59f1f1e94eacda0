package dev.postage.agent.probe.vm;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.Opcodes;

/** Counts the native memory that {@code Unsafe} allocates, and reports each block that it allocates or frees to {@code PostageDirectMemory}. */
public final class DirectMemoryProbe implements Probe, MetricEmitter {
    private static final String UNSAFE = "jdk/internal/misc/Unsafe";
    private static final String TRACKER = "dev/postage/agent/boot/PostageDirectMemory";

    private final Optional<MetricEmitter> buffers = Optional.of(new Buffers());

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return switch (type.name()) {
            case UNSAFE -> Optional.of(this);
            case "java/nio/DirectByteBuffer" -> buffers;
            default -> Optional.empty();
        };
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        boolean frees = call.is("freeMemory0", "(LJ)V") || reallocates(call);
        if (frees || allocates(call)) {
            code.saveOperands(call);
        }
        if (frees) {
            code.pushOperand(1); // address
            code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, TRACKER, "freeing", "(J)V", false);
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        if (allocates(call) || reallocates(call)) {
            code.visitor().visitInsn(Opcodes.DUP2); // address, address
            code.pushOperand(allocates(call) ? 1 : 2); // address, address, size
            code.visitor()
                    .visitMethodInsn(Opcodes.INVOKESTATIC, TRACKER, "allocated", "(JJ)J", false); // address, bytes
            code.add(BuiltInMetric.BYTES_DIRECT); // address
        }
    }

    private static boolean allocates(Call call) {
        return call.is("allocateMemory0", "(LJ)J");
    }

    private static boolean reallocates(Call call) {
        return call.is("reallocateMemory0", "(LJJ)J");
    }

    /**
     * Counts new direct buffers for the estimate of time. They are only freed by a later garbage collection, so each needs fresh pages
     * from the kernel. Other native memory is usually freed at once, and reused.
     */
    private static final class Buffers implements MetricEmitter {
        @Override
        public void beforeCall(MetricCode code, Call call) {
            if (call.is("allocateMemory", "(LJ)J")) {
                code.visitor().visitInsn(Opcodes.DUP2); // size, size
                code.add(BuiltInMetric.WORK_DIRECT_BUFFER); // size
            }
        }
    }
}
