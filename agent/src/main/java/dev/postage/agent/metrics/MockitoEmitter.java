package dev.postage.agent.metrics;

import dev.postage.agent.instrument.MetricCode;
import dev.postage.agent.instrument.MetricEmitter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the calls of Mockito's inline mocks for a {@link CallsMetric}. Mockito inserts its interception in front of the agent's
 * code, so a stubbed method returns before it can count. The interceptor counts instead, and is treated like a proxy.
 */
final class MockitoEmitter implements MetricEmitter {
    private static final String PACKAGE = "org/mockito/internal/creation/bytebuddy/";
    private static final String METHOD_AND_ARGUMENTS =
            "Ljava/lang/reflect/Method;[Ljava/lang/Object;)Ljava/util/concurrent/Callable;";

    private final int metric;

    MockitoEmitter(int metric) {
        this.metric = metric;
    }

    /** Whether the class with this internal name is Mockito's interceptor. */
    static boolean intercepts(String className) {
        return className.equals(PACKAGE + "MockMethodAdvice");
    }

    /** Whether a mocked method calls the interceptor here. The agent sees that call only if Mockito's agent started first. */
    static boolean isInterception(Call call) {
        return call.owner().startsWith(PACKAGE) && isHandler(call.name(), call.descriptor());
    }

    private static boolean isHandler(String name, String descriptor) {
        return (name.equals("handle") || name.equals("handleStatic")) && descriptor.endsWith(METHOD_AND_ARGUMENTS);
    }

    @Override
    public boolean instruments(int access, String name, String descriptor) {
        return isHandler(name, descriptor);
    }

    @Override
    public void onEntry(MetricCode code) {
        MethodVisitor mv = code.visitor();
        if (code.name().equals("handle")) {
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
