package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.sites.BuiltInMetric;
import net.bytebuddy.jar.asm.Opcodes;

/** Counts {@code Thread.sleep(long)} and {@code Object.wait(long)} where they are called, because they are native on JDK 17. */
class NativeWaitEmitter implements MetricEmitter {
    static final String TIMEOUTS = "dev/postage/agent/boot/PostageTimeouts";

    @Override
    public void beforeCall(MetricCode code, Call call) {
        if (mayWait(call)) {
            code.visitor().visitInsn(Opcodes.DUP2); // millis, millis
            report(code, "callsNativeMillis", "(J)V"); // millis
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        if (mayWait(call)) {
            count(code, call.name().equals("sleep") ? "Thread.sleep" : "Object.wait", TIMEOUTS, "nativeReturned", "");
        }
    }

    /**
     * Whether a call may be to {@code sleep} or {@code wait}. The owner says nothing, because a subclass of
     * {@code Thread} calls {@code sleep} by its own name.
     */
    private static boolean mayWait(Call call) {
        return call.name().equals(call.opcode() == Opcodes.INVOKESTATIC ? "sleep" : "wait")
                && call.descriptor().equals("(J)V");
    }

    static void report(MetricCode code, String method, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, TIMEOUTS, method, descriptor, false);
    }

    /**
     * Stack: ..., arguments -> ...; calls a boot method that adds to the microseconds and returns the number of waits.
     *
     * @param kind the item under which both are listed
     * @param arguments the descriptors of its leading parameters
     */
    static void count(MetricCode code, String kind, String owner, String method, String arguments) {
        code.pushCounter(BuiltInMetric.WAIT_MICROS, kind); // arguments, counters, slot
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, owner, method, "(" + arguments + "[JI)J", false); // waits
        Items.add(code, BuiltInMetric.WAITS, kind);
    }
}
