package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.sites.BuiltInMetric;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Emits additions to one item of a metric. */
final class Items {
    private Items() {}

    /** Initialises this class; to be called before the program starts. */
    static void initialize() {}

    /** Stack: ..., long -> ...; adds that amount, which must not be negative. */
    static void add(MetricCode code, BuiltInMetric metric, String item) {
        MethodVisitor mv = code.visitor();
        code.pushCounter(metric, item); // amount, counters, slot
        mv.visitInsn(Opcodes.DUP2_X2); // counters, slot, amount, counters, slot
        mv.visitInsn(Opcodes.LALOAD); // counters, slot, amount, count
        mv.visitInsn(Opcodes.LADD); // counters, slot, sum
        mv.visitInsn(Opcodes.LASTORE); // (empty)
    }
}
