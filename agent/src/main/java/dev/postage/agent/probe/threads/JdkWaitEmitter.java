package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.probe.threads.TimedMethod.Outcome;
import dev.postage.agent.probe.threads.TimedMethod.Timeout;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Makes the {@linkplain TimedMethod timed methods} of a JDK class report their timeout and their outcome. */
final class JdkWaitEmitter extends NativeWaitEmitter {
    /** The timer of a {@code ForkJoinPool}, from JDK 25 on. It parks without {@code LockSupport}. */
    private static final String POOL_TIMER = "java/util/concurrent/DelayScheduler";

    private final String className;

    JdkWaitEmitter(String className) {
        this.className = className;
    }

    @Override
    public void onEntry(MetricCode code) {
        Optional<TimedMethod> method = timed(code);
        if (method.isPresent()) {
            enter(code, method.get().timeout);
        } else if (className.equals(POOL_TIMER)
                && code.name().equals("loop")
                && code.shape().startsWith("(LL")) {
            code.visitor().visitVarInsn(Opcodes.ALOAD, 1); // pool
            report(code, "timesPool", "(Ljava/lang/Object;)V");
        }
    }

    private static void enter(MetricCode code, Timeout timeout) {
        if (timeout == Timeout.CONVERTED) {
            report(code, "enters", "()V");
            return;
        }
        MethodVisitor mv = code.visitor();
        boolean withNanos = code.descriptor().contains("JI)");
        int end = parameterSlots(code);
        mv.visitVarInsn(Opcodes.LLOAD, end - (withNanos ? 3 : 2)); // timeout
        if (timeout != Timeout.MILLIS) {
            report(code, timeout == Timeout.NANOS ? "enters" : "entersUntil", "(J)V");
            return;
        }
        if (withNanos) {
            mv.visitVarInsn(Opcodes.ILOAD, end - 1); // millis, nanos
        } else {
            code.push(0); // millis, 0
        }
        report(code, "entersMillis", "(JI)V");
    }

    private static int parameterSlots(MetricCode code) {
        int withReceiver = Type.getArgumentsAndReturnSizes(code.descriptor()) >> 2;
        return (code.access() & Opcodes.ACC_STATIC) == 0 ? withReceiver : withReceiver - 1;
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        super.beforeCall(code, call);
        MethodVisitor mv = code.visitor();
        if (call.name().equals("<init>") && call.owner().endsWith("TimeoutException")) {
            report(code, "createsException", "()V");
        } else if (parksTimer(call)) {
            mv.visitInsn(Opcodes.DUP2); // nanos, nanos
            report(code, "callsNative", "(J)V");
        } else if (code.name().equals("doSelect") && call.is("processEvents", "(LIL)I")) {
            // a selector that was woken up selects no key either, but it has an event
            code.saveOperands(call);
            code.pushOperand(1); // events
            mv.visitInsn(Opcodes.I2L); // events
            report(code, "result", "(J)V");
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        super.afterCall(code, call);
        if (parksTimer(call)) {
            count(code, "DelayScheduler", TIMEOUTS, "nativeReturned", "");
        } else if (convertsTimeout(code, call)) {
            code.visitor().visitInsn(Opcodes.DUP2); // nanos, nanos
            report(code, "converted", "(J)V");
        } else if (code.name().equals("doSelect") && call.is("poll", "(JII)I")) {
            // the poll selector does not pass its number of events on to processEvents
            code.visitor().visitInsn(Opcodes.DUP); // events, events
            code.visitor().visitInsn(Opcodes.I2L); // events, events
            report(code, "result", "(J)V");
        }
    }

    private boolean parksTimer(Call call) {
        return call.name().equals("park") && call.descriptor().equals("(ZJ)V") && className.equals(POOL_TIMER);
    }

    private boolean convertsTimeout(MetricCode code, Call call) {
        return call.owner().equals("java/util/concurrent/TimeUnit")
                && (call.name().equals("toNanos") || call.name().equals("convert"))
                && call.descriptor().endsWith(")J")
                && (className.equals(TimedMethod.SOCKET) || timed(code).isPresent());
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        Optional<TimedMethod> method = timed(code);
        if (method.isEmpty()) {
            return;
        }
        if (thrown) {
            report(code, "thrown", "()V");
        } else if (method.get().outcome == Outcome.EXCEPTION) {
            code.visitor().visitInsn(Opcodes.LCONST_1); // success
            report(code, "result", "(J)V");
        } else if (method.get().outcome == Outcome.RESULT) {
            reportResult(code);
        }
        count(code, TimedMethod.kind(className, code.name()), TIMEOUTS, "leaves", "");
    }

    /** Stack: ..., result -> ..., result. */
    private static void reportResult(MetricCode code) {
        MethodVisitor mv = code.visitor();
        Type result = Type.getReturnType(code.descriptor());
        mv.visitInsn(result.getSize() == 2 ? Opcodes.DUP2 : Opcodes.DUP); // result, result
        if (result.getSort() <= Type.INT) {
            mv.visitInsn(Opcodes.I2L); // result, result
        }
        report(code, "result", result.getSort() >= Type.ARRAY ? "(Ljava/lang/Object;)V" : "(J)V");
    }

    private Optional<TimedMethod> timed(MetricCode code) {
        return TimedMethod.of(className, code.name(), code.descriptor());
    }
}
