package dev.postage.agent.probe.io;

import dev.postage.agent.boot.PostageIo;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter.Call;
import net.bytebuddy.jar.asm.Opcodes;

/** Where the bytes of a {@link Transfer} come from or go to. */
enum Endpoint {
    MEMORY(PostageIo.NEITHER),
    SOCKET(PostageIo.SOCKET),
    FILE(PostageIo.FILE),

    /** The channel that was passed to {@code FileChannel.transferTo}. The native method only gets its file descriptor. */
    TRANSFER_TARGET(PostageIo.SOCKET | PostageIo.FILE) {
        @Override
        void pushKind(MetricCode code, Call call) {
            BootCalls.call(code, "transferTarget", "()I");
        }
    },

    /** The instance of Netty's {@code FileDescriptor} that makes the call. Sockets are a subclass in the same package. */
    CALLING_DESCRIPTOR(PostageIo.SOCKET | PostageIo.FILE) {
        @Override
        void pushKind(MetricCode code, Call call) {
            String socket = call.owner().substring(0, call.owner().lastIndexOf('/')) + "/Socket";
            code.visitor().visitVarInsn(Opcodes.ALOAD, 0); // this
            code.visitor().visitTypeInsn(Opcodes.INSTANCEOF, socket); // whether it is a socket
            BootCalls.call(code, "kind", "(Z)I"); // kind
        }
    };

    /** The kinds of {@link PostageIo} that it may be, as bits. */
    private final int kinds;

    Endpoint(int kinds) {
        this.kinds = kinds;
    }

    /** Whether {@link #pushKind} works in this method. */
    boolean isKnownIn(MetricCode code) {
        return this != CALLING_DESCRIPTOR
                || ((code.access() & Opcodes.ACC_STATIC) == 0 && !code.name().equals("<init>"));
    }

    boolean mayBe(int kind) {
        return (kinds & kind) != 0;
    }

    /** Stack: ... -> ..., kind. */
    void pushKind(MetricCode code, Call call) {
        code.push(kinds);
    }
}
