package dev.postage.agent.instrument.counting;

import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MethodPlan;
import dev.postage.agent.instrument.scan.MethodFacts;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Emits the calls that keep the thread's call path up to date: on entry, on exit, and after catching an exception,
 * since callees may have been unwound without reporting it.
 *
 * <p>A catch is reported before the next call or branch rather than at once. Compilers let some handlers cover their
 * own first instructions, and C1 refuses a method in which such an instruction can throw.
 */
public final class CallPathEmitter {
    private final MethodVisitor mv;
    private final MethodPlan plan;
    private final int slots;
    private boolean caught;
    private boolean moved;

    /** @param metricSlots how many slots the method may need for requested metrics */
    public CallPathEmitter(MethodVisitor mv, MethodPlan plan, int metricSlots) {
        this.mv = mv;
        this.plan = plan;
        this.slots = plan.facts().slots + metricSlots;
    }

    /** Stack: unchanged. Stores the counters of the method's call path, or else the page of its class, in a local variable. */
    public void fetchCounters() {
        if (!plan.byPath()) {
            CounterCalls.openPage(mv, plan);
            return;
        }
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // class
        CounterCalls.push(mv, plan.sites().methodStart()); // class, method
        CounterCalls.push(mv, slots); // class, method, slots
        CounterCalls.call(mv, CounterCalls.PATHS, "enter", "(III)[J"); // counters
        mv.visitVarInsn(Opcodes.ASTORE, plan.pageLocal()); // (empty)
    }

    /**
     * Stack: unchanged. Continues on a sibling path with counters of its own.
     *
     * @param descriptor takes the place of the method's descriptor in the name of that path
     */
    public void move(String descriptor, InstructionCounter count) {
        end();
        count.flushAndRestart();
        caught = false;
        moved = true;
        plan.sites().method(plan.name(), descriptor, plan.facts().mix);
        mv.visitVarInsn(Opcodes.ALOAD, plan.pageLocal()); // counters
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // counters, class
        CounterCalls.push(mv, plan.sites().methodStart()); // counters, class, method
        CounterCalls.push(mv, slots); // counters, class, method, slots
        CounterCalls.call(mv, CounterCalls.PATHS, "move", "([JIII)[J"); // counters
        mv.visitVarInsn(Opcodes.ASTORE, plan.pageLocal()); // (empty)
    }

    /** Stack: unchanged. A site counts its call at once, because the callee may be the last delivery, after which paths end. */
    public void beforeCall(InstructionCounter count) {
        if (moved) {
            count.flushAndRestart();
        }
    }

    /** Stack: unchanged. Any site of a split method may have thrown, so what follows needs counters of its own. */
    public void catchAllBegins(InstructionCounter count) {
        if (moved) {
            move(plan.descriptor(), count);
        }
    }

    /** Stack: unchanged; the method ends. */
    public void leave() {
        if (plan.byPath()) {
            report("leave");
            caught = false;
        }
    }

    /** Notes a label, which may be the start of an exception handler. */
    public void at(int offset) {
        caught |= plan.byPath() && plan.facts().catches.contains(offset);
    }

    /** Notes a throw. A pending catch need not be reported, because the next handler will report its own. */
    public void thrown() {
        caught = false;
    }

    /** Stack: unchanged. Reports a pending catch before a call, branch or jump target. */
    public void settle() {
        if (caught) {
            report("caught");
            caught = false;
        }
    }

    /** Checks that the method stayed within the slots that the first pass reserved. */
    public void end() {
        if (plan.byPath() && plan.sites().methodSlots() > slots) {
            throw new IllegalStateException(
                    plan.sites().methodSlots() + " slots are used, but the first pass reserved only " + slots);
        }
    }

    private void report(String what) {
        mv.visitVarInsn(Opcodes.ALOAD, plan.pageLocal()); // counters
        CounterCalls.call(mv, CounterCalls.PATHS, what, "([J)V"); // (empty)
    }

    /** The first pass: finds handlers, and how many slots a method needs at most. */
    public static final class Scan extends MethodVisitor {
        private static final int MEASURED = 2;

        private final MethodFacts facts;

        public Scan(MethodFacts facts, MethodVisitor next) {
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
