package dev.postage.agent.instrument.counting;

import dev.postage.agent.instrument.plan.CounterCalls;
import dev.postage.agent.instrument.plan.MeteredClass;
import dev.postage.agent.instrument.plan.MethodPlan;
import java.util.Arrays;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Rewrites stack map frames to include the added local variables. It emits them in compressed form (JVMS 4.7.4). ASM
 * could compress them, but it goes through type descriptors, which would take a quarter of the instrumentation time.
 */
public final class StackMapFrames implements CounterCalls.EntryFrame {
    /** The most locals that an append or chop frame can add or remove. */
    private static final int FEW = 3;

    private static final Object[] NONE = {};
    private static final Object[] THROWABLE = {"java/lang/Throwable"};

    private final MethodPlan plan;
    private Object[] locals = NONE;
    private Object[] stack = NONE;
    private Object[] written = NONE;
    private boolean atStart = true;

    public StackMapFrames(MethodPlan plan) {
        this.plan = plan;
    }

    /** Takes a frame of the original method and adds the new locals to it. */
    public void shift(int numLocal, Object[] local, int numStack, Object[] onStack, AllocationLabels creations) {
        int padding = plan.facts().maxLocals - slots(numLocal, local);
        locals = new Object[numLocal + padding + plan.inserted()];
        for (int i = 0; i < numLocal; i++) {
            locals[i] = exchanged(local[i], creations);
        }
        Arrays.fill(locals, numLocal, numLocal + padding, Opcodes.TOP);
        insert(locals, numLocal + padding);
        stack = numStack == 0 ? NONE : new Object[numStack];
        for (int i = 0; i < numStack; i++) {
            stack[i] = exchanged(onStack[i], creations);
        }
    }

    private static int slots(int numLocal, Object[] local) {
        int slots = 0;
        for (int i = 0; i < numLocal; i++) {
            slots += size(local[i]);
        }
        return slots;
    }

    private void insert(Object[] into, int at) {
        if (!plan.buffered()) {
            into[at] = "[J";
        } else if (plan.callbacks().isLeaf()) {
            into[at] = MeteredClass.THREAD;
        }
        if (plan.local()) {
            into[at + plan.inserted() - 1] = Opcodes.INTEGER;
        }
    }

    private static Object exchanged(Object type, AllocationLabels creations) {
        return type instanceof Label label ? creations.exchange(label) : type;
    }

    private static int size(Object type) {
        return Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1;
    }

    /** Emits the frame that was last passed to {@link #shift}. */
    public void emit(MethodVisitor mv) {
        Object[] before = atStart ? plan.parameters() : written;
        int same = same(before);
        int more = locals.length - before.length;
        if (stack.length <= 1 && more == 0 && same == locals.length) {
            mv.visitFrame(stack.length == 0 ? Opcodes.F_SAME : Opcodes.F_SAME1, 0, NONE, stack.length, stack);
        } else if (stack.length == 0 && more > 0 && more <= FEW && same == before.length) {
            mv.visitFrame(Opcodes.F_APPEND, more, Arrays.copyOfRange(locals, same, locals.length), 0, NONE);
        } else if (stack.length == 0 && more < 0 && more >= -FEW && same == locals.length) {
            mv.visitFrame(Opcodes.F_CHOP, -more, NONE, 0, NONE);
        } else {
            mv.visitFrame(Opcodes.F_FULL, locals.length, locals, stack.length, stack);
        }
        written(locals);
    }

    /** Returns how many leading locals are unchanged. */
    private int same(Object[] before) {
        int same = 0;
        while (same < before.length && same < locals.length && before[same].equals(locals[same])) {
            same++;
        }
        return same;
    }

    private void written(Object[] now) {
        written = now;
        atStart = false;
    }

    /**
     * Emits a frame with the method's initial locals. Valid only before locals are added or other frames are emitted.
     */
    @Override
    public void emit(MethodVisitor mv, String onStack) {
        if (plan.framed()) {
            mv.visitFrame(Opcodes.F_SAME1, 0, NONE, 1, new Object[] {onStack});
        }
    }

    /** Emits the frame of a handler that uses only the added locals. */
    public void emitHandler(MethodVisitor mv, boolean thisUninitialised) {
        Object[] known = new Object[plan.facts().maxLocals + plan.inserted()];
        Arrays.fill(known, 0, plan.facts().maxLocals, Opcodes.TOP);
        if (thisUninitialised) {
            known[0] = Opcodes.UNINITIALIZED_THIS;
        }
        insert(known, plan.facts().maxLocals);
        mv.visitFrame(Opcodes.F_FULL, known.length, known, 1, THROWABLE);
        written(known);
    }
}
