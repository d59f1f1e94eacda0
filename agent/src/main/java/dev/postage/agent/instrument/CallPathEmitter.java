package dev.postage.agent.instrument;

import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * The calls of a method whose counters are kept by call path. The counters know the way of their thread, but not when a
 * method has caught an exception: methods that it had called may have ended without telling. It tells so before it next calls
 * something or its own paths part. Not at once: compilers let handlers cover their first instructions, and HotSpot's first
 * compiler refuses a method in which such an instruction can throw.
 */
final class CallPathEmitter {
    private final MethodVisitor mv;
    private final MethodPlan plan;
    private final int slots;
    private boolean caught;

    /** @param metricSlots how many slots the method may need for extra metrics */
    CallPathEmitter(MethodVisitor mv, MethodPlan plan, int metricSlots) {
        this.mv = mv;
        this.plan = plan;
        this.slots = plan.facts().slots + metricSlots;
    }

    /** Stack: unchanged; the counters of the method on the way it was called are in the local afterwards. */
    void enter() {
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // class
        CounterCalls.push(mv, plan.sites().methodStart()); // class, method
        CounterCalls.push(mv, slots); // class, method, slots
        CounterCalls.call(mv, CounterCalls.PATHS, "enter", "(III)[J"); // counters
        mv.visitVarInsn(Opcodes.ASTORE, plan.pageLocal()); // (empty)
    }

    /** Stack: unchanged; the method ends. */
    void leave() {
        if (plan.byPath()) {
            tell("leave");
            caught = false;
        }
    }

    /** The label has been written; an exception may have led there. */
    void at(int offset) {
        caught |= plan.byPath() && plan.facts().catches.contains(offset);
    }

    /** An exception is thrown, which tells by itself where it arrives. */
    void thrown() {
        caught = false;
    }

    /** Stack: unchanged; something may be called, or paths part or meet. */
    void settle() {
        if (caught) {
            tell("caught");
            caught = false;
        }
    }

    /** The method is complete. */
    void end() {
        if (plan.byPath() && plan.sites().methodSlots() > slots) {
            throw new IllegalStateException(
                    plan.sites().methodSlots() + " slots used, at most " + slots + " expected by the first pass");
        }
    }

    private void tell(String what) {
        mv.visitVarInsn(Opcodes.ALOAD, plan.pageLocal()); // counters
        CounterCalls.call(mv, CounterCalls.PATHS, what, "([J)V"); // (empty)
    }

    /** The first pass: finds handlers, and how many slots a method needs at most. */
    static final class Scan extends MethodVisitor {
        private static final int MEASURED = 2;

        private final MethodFacts facts;

        Scan(MethodFacts facts, MethodVisitor next) {
            super(Opcodes.ASM9, next);
            this.facts = facts;
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
            facts.catches.add(OffsetReader.offsetOf(handler));
            super.visitTryCatchBlock(start, end, handler, type);
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            facts.slots += opcode == Opcodes.NEWARRAY ? MEASURED : 0;
            super.visitIntInsn(opcode, operand);
        }

        @Override
        public void visitTypeInsn(int opcode, String type) {
            facts.slots += opcode == Opcodes.NEW ? 1 : 0;
            facts.slots += opcode == Opcodes.ANEWARRAY ? MEASURED : 0;
            super.visitTypeInsn(opcode, type);
        }

        @Override
        public void visitMultiANewArrayInsn(String descriptor, int dimensions) {
            facts.slots += MEASURED;
            super.visitMultiANewArrayInsn(descriptor, dimensions);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            boolean allocates = NativeAllocation.at(opcode, owner, name, descriptor) != NativeAllocation.NONE;
            facts.slots += allocates ? MEASURED : 0;
            facts.slots += IntrinsicCall.counts(owner, name, descriptor) ? MEASURED : 0;
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        }
    }
}
