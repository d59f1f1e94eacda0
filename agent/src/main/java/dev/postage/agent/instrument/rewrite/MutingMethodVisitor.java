package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.plan.CounterCalls;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.TypePath;

/**
 * Turns counting off for the duration of a method and its callees, whether it returns or throws. Not for constructors.
 */
public final class MutingMethodVisitor extends MethodVisitor {
    private static final Object[] NOTHING = {};
    private static final Object[] THROWABLE = {"java/lang/Throwable"};

    private final Label start = new Label();
    private final String muting;
    private boolean done;

    /** @param muting the class of {@code boot} whose {@code mutes} and {@code unmutes} are called */
    public MutingMethodVisitor(MethodVisitor next, String muting) {
        super(Opcodes.ASM9, next);
        this.muting = muting;
    }

    @Override
    public void visitCode() {
        mv.visitCode();
        CounterCalls.mutes(mv, muting);
        mv.visitLabel(start);
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN) {
            CounterCalls.unmutes(mv, muting);
        }
        mv.visitInsn(opcode);
    }

    private void end() {
        if (done) {
            return;
        }
        done = true;
        Label end = new Label();
        Label handler = new Label();
        mv.visitLabel(end);
        mv.visitTryCatchBlock(start, end, handler, null);
        mv.visitLabel(handler);
        mv.visitFrame(Opcodes.F_NEW, 0, NOTHING, 1, THROWABLE);
        CounterCalls.unmutes(mv, muting);
        mv.visitInsn(Opcodes.ATHROW);
    }

    @Override
    public void visitLocalVariable(String name, String type, String signature, Label from, Label to, int index) {
        end();
        mv.visitLocalVariable(name, type, signature, from, to, index);
    }

    @Override
    public AnnotationVisitor visitLocalVariableAnnotation(
            int typeRef, TypePath typePath, Label[] from, Label[] to, int[] index, String descriptor, boolean visible) {
        end();
        return mv.visitLocalVariableAnnotation(typeRef, typePath, from, to, index, descriptor, visible);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        end();
        mv.visitMaxs(Math.max(1, maxStack), maxLocals);
    }
}
