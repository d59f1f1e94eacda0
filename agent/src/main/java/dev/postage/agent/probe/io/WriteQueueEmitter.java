package dev.postage.agent.probe.io;

import dev.postage.agent.boot.PostageAnswers;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.EventLoops;
import net.bytebuddy.jar.asm.Opcodes;

/** Tells {@link PostageAnswers} whose commands a {@linkplain EventLoops#isWriteQueue write queue} sends. */
final class WriteQueueEmitter implements MetricEmitter {
    private static final String ANSWERS = "dev/postage/agent/boot/PostageAnswers";

    @Override
    public void onEntry(MetricCode code) {
        if (EventLoops.queuesCommand(code.name(), code.shape())) {
            code.visitor().visitVarInsn(Opcodes.ALOAD, 1); // command
            report(code, "queues", "(Ljava/lang/Object;)V"); // (empty)
        }
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        if (EventLoops.drainsQueue(code.name()) && EventLoops.sendsCommand(call.name(), call.shape())) {
            code.saveOperands(call);
            code.pushOperand(0); // command
            report(code, "sends", "(Ljava/lang/Object;)V"); // (empty)
        }
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        if (EventLoops.drainsQueue(code.name())) {
            report(code, "sent", "()V");
        }
    }

    private static void report(MetricCode code, String method, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, ANSWERS, method, descriptor, false);
    }
}
