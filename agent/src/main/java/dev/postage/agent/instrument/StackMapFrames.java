package dev.postage.agent.instrument;

import java.util.Arrays;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Stack map frames with the added locals in them. Each is written as what it changes in the one before (JVMS 4.7.4): ASM
 * would find that out too, by way of the descriptors of all types, which took a quarter of the weaving.
 */
final class StackMapFrames implements CounterCalls.EntryFrame {
    /** By so many locals a frame may differ from the one before and need not name them all. */
    private static final int FEW = 3;

    private static final Object[] NONE = {};
    private static final Object[] THROWABLE = {"java/lang/Throwable"};

    private final MethodPlan plan;
    private Object[] locals = NONE;
    private Object[] stack = NONE;
    private Object[] written = NONE;
    private boolean atStart = true;

    StackMapFrames(MethodPlan plan) {
        this.plan = plan;
    }

    /** Takes the frame of the original method; labels of uninitialised values are exchanged by {@code creations}. */
    void shift(int numLocal, Object[] local, int numStack, Object[] onStack, AllocationLabels creations) {
        int padding = plan.pageLocal() - slots(numLocal, local);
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
        into[at] = "[J";
        if (plan.local()) {
            into[at + 1] = Opcodes.INTEGER;
        }
    }

    private static Object exchanged(Object type, AllocationLabels creations) {
        return type instanceof Label label ? creations.exchange(label) : type;
    }

    private static int size(Object type) {
        return Opcodes.LONG.equals(type) || Opcodes.DOUBLE.equals(type) ? 2 : 1;
    }

    /** Writes the frame last taken. */
    void emit(MethodVisitor mv) {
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

    /** How many locals at the begin are as they were. */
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

    /** Writes the frame that the method begins with, before there are added locals and other frames. */
    @Override
    public void emit(MethodVisitor mv, String onStack) {
        if (plan.framed()) {
            mv.visitFrame(Opcodes.F_SAME1, 0, NONE, 1, new Object[] {onStack});
        }
    }

    /** Writes the frame of a handler that knows the added locals and nothing else. */
    void emitHandler(MethodVisitor mv, boolean thisUninitialised) {
        Object[] known = new Object[plan.pageLocal() + plan.inserted()];
        Arrays.fill(known, 0, plan.pageLocal(), Opcodes.TOP);
        if (thisUninitialised) {
            known[0] = Opcodes.UNINITIALIZED_THIS;
        }
        insert(known, plan.pageLocal());
        mv.visitFrame(Opcodes.F_FULL, known.length, known, 1, THROWABLE);
        written(known);
    }
}
