package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import net.bytebuddy.jar.asm.Opcodes;

/** Counts the waits of Netty's native epoll transport, around the calls of its native methods. */
final class EpollWaitEmitter implements MetricEmitter {
    private static final String EPOLL_WAITS = "dev/postage/agent/boot/PostageEpollWaits";
    private static final String KIND = "epoll_wait";

    /** The operands of {@code epollWait0} that hold the timeout. */
    private static final int SECONDS = 4;

    private static final int NANOS = 5;

    @Override
    public void beforeCall(MetricCode code, Call call) {
        if (takesSecondsAndNanos(call)) {
            code.saveOperands(call);
            code.pushOperand(SECONDS);
            code.pushOperand(NANOS);
            code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, EPOLL_WAITS, "waits", "(II)V", false);
        } else if (takesMillis(call)) {
            code.visitor().visitInsn(Opcodes.DUP); // millis, millis
            code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, EPOLL_WAITS, "waitsMillis", "(I)V", false);
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        if (takesMillis(call)) {
            code.visitor().visitInsn(Opcodes.DUP); // events, events
            NativeWaitEmitter.count(code, KIND, EPOLL_WAITS, "waitedMillis", "I");
        } else if (takesSecondsAndNanos(call) && call.descriptor().endsWith(")J")) {
            code.visitor().visitInsn(Opcodes.DUP2); // result, result
            NativeWaitEmitter.count(code, KIND, EPOLL_WAITS, "waited", "J");
        } else if (takesSecondsAndNanos(call)) {
            NativeWaitEmitter.count(code, KIND, EPOLL_WAITS, "timerFired", "");
        }
    }

    private static boolean takesSecondsAndNanos(Call call) {
        return call.name().equals("epollWait0") && call.shape().startsWith("(IJIIII");
    }

    private static boolean takesMillis(Call call) {
        return call.name().equals("epollWait") && call.descriptor().equals("(IJII)I");
    }
}
