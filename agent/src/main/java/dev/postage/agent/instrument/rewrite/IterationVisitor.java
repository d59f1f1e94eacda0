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
 * of these may turn out to be the program's message loop. In a class without {@code main}, only a loop that
 * makes all its passes in one call can.
 */
public final class IterationVisitor extends MethodVisitor {
    private static final String LOOP_FINDER = "dev/postage/agent/boot/PostageLoopFinder";

    private final MethodVisitor uncounted;
    private final MethodPlan plan;
    private final ClassContext context;

    /** The numbers of the loops whose heads have been visited, by offset. */
    private final OffsetIntMap loops = new OffsetIntMap();

    /** The numbers of all the method's loops. */
    private int[] candidates = {};

    private int visitedLoops;

    private IterationVisitor(MethodVisitor counting, MethodVisitor uncounted, MethodPlan plan, ClassContext context) {
        super(Opcodes.ASM9, counting);
        this.uncounted = uncounted;
        this.plan = plan;
        this.context = context;
    }

    /**
     * Wraps {@code counting} if the class may have the message loop. Buffered counting is only used in the JVMs that
     * users start, which need no iterations, so it is never wrapped.
     *
     * @param uncounted the visitor that {@code counting} writes to
     */
    public static MethodVisitor around(
            MethodVisitor counting, MethodVisitor uncounted, MethodPlan plan, ClassContext context) {
        return appliesTo(plan, context) ? new IterationVisitor(counting, uncounted, plan, context) : counting;
    }

    static boolean appliesTo(MethodPlan plan, ClassContext context) {
        return context.mayHaveMessageLoop() && !plan.buffered();
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (context.hasMain()) {
            report(context.nextLoopCandidate(), 0);
        }
        candidates = new int[plan.facts().callingLoops.size()];
        for (int i = 0; i < candidates.length; i++) {
            candidates[i] = context.nextLoopCandidate();
            if (!context.hasMain()) {
                CounterCalls.push(uncounted, candidates[i]);
                CounterCalls.call(uncounted, LOOP_FINDER, "restart", "(I)V");
            }
        }
    }

    @Override
    public void visitLabel(Label label) {
        int offset = OffsetReader.offsetOf(label);
        if (plan.facts().callingLoops.contains(offset) && !loops.has(offset)) {
            loops.put(offset, candidates[visitedLoops++]);
        }
        super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        int offset = OffsetReader.offsetOf(label);
        if (loops.has(offset)) {
            report(loops.get(offset), offset);
        }
        super.visitJumpInsn(opcode, label);
    }

    /** Stack: unchanged. */
    private void report(int candidate, int offset) {
        CounterCalls.push(uncounted, candidate);
        uncounted.visitLdcInsn(placeOf(offset));
        CounterCalls.call(uncounted, LOOP_FINDER, "iteration", "(ILjava/lang/String;)V");
    }

    /** As {@code MessageLog} has it. Loading that class here would use up hash codes, unlike a cached run. */
    private String placeOf(int offset) {
        String method = plan.name().concat(".").concat(plan.descriptor());
        return context.className().concat(".").concat(method).concat(".").concat(Integer.toString(offset));
    }
}
