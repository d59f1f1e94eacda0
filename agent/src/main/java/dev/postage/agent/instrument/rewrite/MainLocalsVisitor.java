package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.classfile.OffsetIntMap;
import dev.postage.agent.instrument.classfile.OffsetReader;
import dev.postage.agent.instrument.plan.ClassContext;
import dev.postage.agent.instrument.plan.MethodPlan;
import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Passes the local variables of a {@code main} method to {@code PostageMainLocals} before it returns or calls
 * {@code System.exit}. It also passes those of each loop that may be the message loop, before the jump back to its
 * head. The stack map frames show which variables hold a reference there.
 */
public final class MainLocalsVisitor extends MethodVisitor {
    private static final String KEEPER = "dev/postage/agent/boot/PostageMainLocals";
    private static final String OF_MAIN = "keepMainLocal";
    private static final String OF_LOOP = "keepLoopLocal";

    private final MethodVisitor uncounted;
    private final MethodPlan plan;
    private final boolean inMain;
    private final boolean hasIterations;
    private final boolean[] references;

    /** The references at the head of each loop, which leaves out the variables of a single message. */
    private final List<boolean[]> heads = new ArrayList<>();

    /** The index in {@link #heads}, by the offset of a head. */
    private final OffsetIntMap loops = new OffsetIntMap();

    private int offset;

    /** Objects created since the last frame, or listed in it, whose constructors have not been called. */
    private int uninitialised;

    /** @param uncounted the visitor that {@code counting} writes to */
    private MainLocalsVisitor(MethodVisitor counting, MethodVisitor uncounted, MethodPlan plan, boolean hasIterations) {
        super(Opcodes.ASM9, counting);
        this.uncounted = uncounted;
        this.plan = plan;
        this.inMain = isMain(plan.name(), plan.descriptor());
        this.hasIterations = hasIterations;
        this.references = new boolean[plan.facts().maxLocals];
    }

    /** Returns {@code counting}, wrapped if the method can start a program or have its message loop. */
    public static MethodVisitor around(
            MethodVisitor counting, MethodVisitor uncounted, MethodPlan plan, ClassContext context) {
        boolean hasIterations = IterationVisitor.appliesTo(plan, context)
                && !plan.facts().callingLoops.isEmpty();
        boolean wanted = hasIterations || isMain(plan.name(), plan.descriptor());
        return wanted && plan.framed() ? new MainLocalsVisitor(counting, uncounted, plan, hasIterations) : counting;
    }

    /** Whether a method can start a program. */
    public static boolean isMain(String name, String descriptor) {
        return name.equals("main") && (descriptor.equals("([Ljava/lang/String;)V") || descriptor.equals("()V"));
    }

    @Override
    public void visitCode() {
        super.visitCode();
        if (inMain) {
            // linking the call takes memory, and the heap may be full by the end of main
            uncounted.visitInsn(Opcodes.ACONST_NULL);
            keep(OF_MAIN);
        }
    }

    @Override
    public void visitLabel(Label label) {
        offset = OffsetReader.offsetOf(label);
        super.visitLabel(label);
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        int target = OffsetReader.offsetOf(label);
        if (loops.has(target)) {
            keepLocals(heads.get(loops.get(target)), OF_LOOP);
        }
        super.visitJumpInsn(opcode, label);
    }

    @Override
    public void visitFrame(int type, int numLocal, Object[] local, int numStack, Object[] stack) {
        int slot = 0;
        for (int i = 0; i < numLocal; i++) {
            references[slot++] = local[i] instanceof String;
            if (Opcodes.LONG.equals(local[i]) || Opcodes.DOUBLE.equals(local[i])) {
                references[slot++] = false;
            }
        }
        while (slot < references.length) {
            references[slot++] = false;
        }
        if (hasIterations && plan.facts().callingLoops.contains(offset)) {
            loops.put(offset, heads.size());
            heads.add(references.clone());
        }
        List<Label> creations = new ArrayList<>();
        addCreations(numLocal, local, creations);
        addCreations(numStack, stack, creations);
        uninitialised = creations.size();
        super.visitFrame(type, numLocal, local, numStack, stack);
    }

    /** A frame lists an uninitialised object by its {@code new} instruction, once for each reference to it. */
    private static void addCreations(int length, Object[] types, List<Label> creations) {
        for (int i = 0; i < length; i++) {
            if (types[i] instanceof Label creation && !creations.contains(creation)) {
                creations.add(creation);
            }
        }
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        uninitialised += opcode == Opcodes.NEW ? 1 : 0;
        super.visitTypeInsn(opcode, type);
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        if (opcode >= Opcodes.ISTORE && opcode <= Opcodes.ASTORE) {
            // the verifier forbids passing an uninitialised object, and some compilers store one
            references[variable] = opcode == Opcodes.ASTORE && uninitialised == 0;
            if (opcode == Opcodes.LSTORE || opcode == Opcodes.DSTORE) {
                references[variable + 1] = false;
            }
        }
        super.visitVarInsn(opcode, variable);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (name.equals("<init>")) {
            uninitialised--;
        } else if (inMain && name.equals("exit") && owner.equals("java/lang/System")) {
            keepLocals(references, OF_MAIN);
        }
        super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
    }

    @Override
    public void visitInsn(int opcode) {
        if (inMain && opcode == Opcodes.RETURN) {
            keepLocals(references, OF_MAIN);
        }
        super.visitInsn(opcode);
    }

    private void keepLocals(boolean[] slots, String keeper) {
        for (int variable = 0; variable < slots.length; variable++) {
            if (slots[variable]) {
                uncounted.visitVarInsn(Opcodes.ALOAD, variable);
                keep(keeper);
            }
        }
    }

    /** Stack: ..., value -> ... */
    private void keep(String keeper) {
        uncounted.visitMethodInsn(Opcodes.INVOKESTATIC, KEEPER, keeper, "(Ljava/lang/Object;)V", false);
    }
}
