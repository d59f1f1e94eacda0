package dev.postage.agent.instrument;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the slots that probes need in one method, by running their emitters and discarding the code. A call path's counters are
 * sized on entry to the method, so the number must be known before the method is rewritten.
 */
final class ProbeSlotScan extends MethodVisitor {
    private static final MethodVisitor DISCARDING = new MethodVisitor(Opcodes.ASM9) {};

    private final MethodFacts facts;
    private final SlotAllocator slots = new SlotAllocator(true);
    private final MethodMetrics metrics;

    ProbeSlotScan(
            MethodVisitor next, MethodFacts facts, MetricEmitter[] probes, int access, String name, String descriptor) {
        super(Opcodes.ASM9, next);
        this.facts = facts;
        MetricMethod method = new MetricMethod(DISCARDING, access, name, descriptor, 0, 1, slots);
        this.metrics = new MethodMetrics(method, probes, new MetricEmitter[0]);
    }

    @Override
    public void visitInsn(int opcode) {
        metrics.beforeInstruction(opcode);
        super.visitInsn(opcode);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        MetricEmitter.Call call = new MetricEmitter.Call(opcode, owner, name, descriptor, false);
        metrics.beforeCall(call);
        metrics.afterCall(call);
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitEnd() {
        metrics.onEntry();
        metrics.onExit(false);
        metrics.onExit(true);
        facts.slots += slots.methodSlots();
        super.visitEnd();
    }
}
