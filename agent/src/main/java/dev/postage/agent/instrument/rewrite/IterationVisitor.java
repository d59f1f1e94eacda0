package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.classfile.OffsetIntMap;
import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.plan.ClassContext;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Reports to {@code PostageLoopFinder} each call of a method, and each iteration of its loops that contain a call. Any
 * of these may turn out to be the program's message loop.
 */
public final class IterationVisitor extends MethodVisitor {
    private static final String LOOP_FINDER = "dev/postage/agent/boot/PostageLoopFinder";

    private final MethodVisitor uncounted;
    private final MethodPlan plan;
    private final ClassContext context;

    /** The numbers of the loops whose heads have been visited, by offset. */
    private final OffsetIntMap loops = new OffsetIntMap();

    private IterationVisitor(MethodVisitor counting, MethodVisitor uncounted, MethodPlan plan, ClassContext context) {
        super(Opcodes.ASM9, counting);
        this.uncounted = uncounted;
        this.plan = plan;
        this.context = context;
    }

    /**
     * Wraps {@code counting} if the class has a {@code main} method. Buffered counting is only used in the JVMs that
     * users start, which need no iterations, so it is never wrapped.
     *
     * @param uncounted the visitor that {@code counting} writes to
     */
    public static MethodVisitor around(
            MethodVisitor counting, MethodVisitor uncounted, MethodPlan plan, ClassContext context) {
        return appliesTo(plan, context) ? new IterationVisitor(counting, uncounted, plan, context) : counting;
    }

    static boolean appliesTo(MethodPlan plan, ClassContext context) {
        return context.hasMain() && !plan.buffered();
    }

    @Override
    public void visitCode() {
        super.visitCode();
        report(context.nextLoopCandidate());
    }

    @Override
    public void visitLabel(Label label) {
        int offset = OffsetReader.offsetOf(label);
        if (plan.facts().callingLoops.contains(offset)) {
            loops.put(offset, context.nextLoopCandidate());
        }
        super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        int offset = OffsetReader.offsetOf(label);
        if (loops.has(offset)) {
            report(loops.get(offset));
        }
        super.visitJumpInsn(opcode, label);
    }

    /** Stack: unchanged. */
    private void report(int candidate) {
        CounterCalls.push(uncounted, candidate);
        CounterCalls.call(uncounted, LOOP_FINDER, "iteration", "(I)V");
    }
}
