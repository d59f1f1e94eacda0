package dev.postage.agent.probe.io;

import dev.postage.agent.instrument.metric.MetricCode;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Makes channels report what their native methods cannot tell from a file descriptor: that it belongs to a pipe, or what kind of
 * channel a file is being transferred to.
 */
final class ChannelEntries {
    private static final String FILE = "sun/nio/ch/FileChannelImpl";
    private static final String PIPE_SINK = "sun/nio/ch/SinkChannelImpl";
    private static final String PIPE_SOURCE = "sun/nio/ch/SourceChannelImpl";

    /** The local variable of the last parameter of {@code transferTo(position, count, target)}. */
    private static final int TARGET = 5;

    private ChannelEntries() {}

    static void onEntry(String className, MetricCode code) {
        MethodVisitor mv = code.visitor();
        if (usesPipe(className, code)) {
            inPipe(code, true);
        } else if (className.equals(PIPE_SINK) && code.name().equals("<init>")) {
            mv.visitLdcInsn(Type.getObjectType(PIPE_SINK));
            BootCalls.store(code, "pipeSink", "Ljava/lang/Class;");
        } else if (className.equals(FILE)
                && code.name().equals("transferTo")
                && code.shape().startsWith("(LJJL")) {
            mv.visitVarInsn(Opcodes.ALOAD, TARGET); // target
            mv.visitInsn(Opcodes.DUP); // target, target
            mv.visitTypeInsn(Opcodes.INSTANCEOF, FILE); // target, whether it is a file
            BootCalls.call(code, "transfersTo", "(Ljava/lang/Object;Z)V"); // (empty)
        }
    }

    static void onExit(String className, MetricCode code) {
        if (usesPipe(className, code)) {
            inPipe(code, false);
        }
    }

    private static boolean usesPipe(String className, MetricCode code) {
        String method = code.name();
        return (className.equals(PIPE_SINK) || className.equals(PIPE_SOURCE))
                && (method.equals("read") || method.equals("write") || method.equals("tryClose"));
    }

    private static void inPipe(MetricCode code, boolean inside) {
        code.push(inside ? 1 : 0);
        BootCalls.call(code, "inPipe", "(Z)V");
    }
}
