package dev.postage.agent.instrument.metric;

import dev.postage.agent.instrument.plan.SlotAllocator;
import dev.postage.agent.instrument.scan.MethodFacts;
import net.bytebuddy.jar.asm.Handle;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the slots that probes need in one method, by running their emitters and discarding the code. A call path's counters are
 * sized on entry to the method, so the number must be known before the method is rewritten.
 */
public final class ProbeSlotScan extends MethodVisitor {
    private static final MethodVisitor DISCARDING = new MethodVisitor(Opcodes.ASM9) {};

    private final MethodFacts facts;
    private final SlotAllocator slots = new SlotAllocator(true);
    private final MethodMetrics metrics;

    public ProbeSlotScan(
            MethodVisitor next,
            MethodFacts facts,
            MetricEmitter[] probes,
            String className,
            int access,
            String name,
            String descriptor) {
        super(Opcodes.ASM9, next);
        this.facts = facts;
        MetricMethod method = new MetricMethod(DISCARDING, className, access, name, descriptor, 0, 1, slots);
        this.metrics = new MethodMetrics(method, probes, new MetricEmitter[0]);
    }

    @Override
    public void visitInsn(int opcode) {
        metrics.beforeInstruction(opcode);
        super.visitInsn(opcode);
    }

    @Override
    public void visitIntInsn(int opcode, int operand) {
        metrics.beforeInstruction(opcode);
        super.visitIntInsn(opcode, operand);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        metrics.beforeInstruction(opcode);
        metrics.references().variable(opcode, variable);
        super.visitVarInsn(opcode, variable);
    }

    @Override
    public void visitIincInsn(int variable, int increment) {
        metrics.beforeInstruction(Opcodes.IINC);
        super.visitIincInsn(variable, increment);
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        metrics.beforeInstruction(opcode);
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
        metrics.beforeInstruction(Opcodes.MULTIANEWARRAY);
        super.visitMultiANewArrayInsn(descriptor, dimensions);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        metrics.beforeInstruction(opcode);
        metrics.references().field(opcode, owner, name, descriptor);
        super.visitFieldInsn(opcode, owner, name, descriptor);
    }

    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        metrics.beforeInstruction(Opcodes.INVOKEDYNAMIC);
        super.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        metrics.beforeInstruction(opcode);
        super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitLdcInsn(Object value) {
        metrics.beforeInstruction(Opcodes.LDC);
        metrics.references().constant(value);
        super.visitLdcInsn(value);
    }

    @Override
    public void visitTableSwitchInsn(int min, int max, Label dflt, Label... labels) {
        metrics.beforeInstruction(Opcodes.TABLESWITCH);
        super.visitTableSwitchInsn(min, max, dflt, labels);
    }

    @Override
    public void visitLookupSwitchInsn(Label dflt, int[] keys, Label[] labels) {
        metrics.beforeInstruction(Opcodes.LOOKUPSWITCH);
        super.visitLookupSwitchInsn(dflt, keys, labels);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        metrics.beforeInstruction(opcode);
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
