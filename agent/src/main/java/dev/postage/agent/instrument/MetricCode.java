package dev.postage.agent.instrument;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** The method into which a {@link MetricEmitter} writes its code. */
public final class MetricCode {
    private static final int NO_SLOT = -1;

    private final MethodVisitor mv;
    private final MethodPlan plan;
    private final int metric;
    private int slot = NO_SLOT;

    MetricCode(MethodVisitor mv, MethodPlan plan, int metric) {
        this.mv = mv;
        this.plan = plan;
        this.metric = metric;
    }

    /** Takes the emitted instructions. */
    public MethodVisitor visitor() {
        return mv;
    }

    /** The method's access flags. */
    public int access() {
        return plan.access();
    }

    /** The method's name. */
    public String name() {
        return plan.name();
    }

    /** The method's descriptor. */
    public String descriptor() {
        return plan.descriptor();
    }

    /** Stack: ... -> ..., int. */
    public void push(int value) {
        CounterCalls.push(mv, value);
    }

    /**
     * Stack: ..., long -> ...; adds that amount, which must not be negative, to the method's count. The method gets its slot for
     * the metric on the first call.
     */
    public void add() {
        if (slot == NO_SLOT) {
            slot = plan.sites().metric(metric);
        }
        mv.visitVarInsn(Opcodes.ALOAD, plan.pageLocal()); // amount, page
        push(slot); // amount, page, slot
        mv.visitInsn(Opcodes.DUP2_X2); // page, slot, amount, page, slot
        mv.visitInsn(Opcodes.LALOAD); // page, slot, amount, count
        mv.visitInsn(Opcodes.LADD); // page, slot, sum
        mv.visitInsn(Opcodes.LASTORE); // (empty)
    }
}
