package dev.postage.agent.metrics;

import dev.postage.agent.instrument.classfile.Descriptors;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.InlineMocks;
import dev.postage.agent.library.Libraries;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the calls of {@linkplain InlineMocks inline mocks} for a {@link CallsMetric}. The mocking library inserts its
 * interception in front of the agent's code, so a stubbed method returns before it can count. The interceptor counts
 * instead, and is treated like a proxy.
 */
final class InlineMockEmitter implements MetricEmitter {

    private final int metric;

    InlineMockEmitter(int metric) {
        this.metric = metric;
    }

    @Override
    public boolean instruments(int access, String name, String descriptor) {
        return Libraries.INLINE_MOCKS.isHandler(name, descriptor)
                && Descriptors.shape((access & Opcodes.ACC_STATIC) == 0, descriptor)
                        .equals("(LLLL)L");
    }

    @Override
    public void onEntry(MetricCode code) {
        MethodVisitor mv = code.visitor();
        if (Libraries.INLINE_MOCKS.takesMock(code.name())) {
            mv.visitVarInsn(Opcodes.ALOAD, 1); // mock
        } else {
            mv.visitInsn(Opcodes.ACONST_NULL); // null
        }
        mv.visitVarInsn(Opcodes.ALOAD, 2); // receiver, method
        code.push(metric); // receiver, method, metric
        CallsEmitter.call(mv, "enterMock", "(Ljava/lang/Object;Ljava/lang/Object;I)J"); // 0 or 1
        code.add(); // (empty)
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        CallsEmitter.leaveProxy(code, metric);
    }
}
