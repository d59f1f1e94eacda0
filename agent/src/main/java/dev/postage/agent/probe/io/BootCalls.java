package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricCode;
import net.bytebuddy.jar.asm.Opcodes;

/** Emits the uses of {@link dev.postage.agent.boot.PostageIo}. */
final class BootCalls {
    private static final String IO = "dev/postage/agent/boot/PostageIo";

    private BootCalls() {}

    /** Stack: ..., arguments -> ..., result if any. */
    static void call(MetricCode code, String method, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, IO, method, descriptor, false);
    }

    /** Stack: ..., value -> ... */
    static void store(MetricCode code, String field, String descriptor) {
        code.visitor().visitFieldInsn(Opcodes.PUTSTATIC, IO, field, descriptor);
    }
}
