package dev.postage.agent.instrument.jacoco;

import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Hides from a visitor the code that {@link ProbeMarker} has marked. A method without marked code passes unchanged. */
public final class ProbeFilter extends MethodVisitor {
    private final MethodVisitor counting;
    private final MethodVisitor writer;
    private boolean marked;

    /** The original opcode of an inverted jump, whose target is that of the next {@code goto}. */
    private int original = Opcodes.GOTO;

    /** For a visitor that only reads. It sees each conditional jump as it was compiled. */
    public ProbeFilter(MethodVisitor scanner) {
        this(scanner, null);
    }

    /** For a visitor that copies the method to {@code writer}, to which JaCoCo's code goes directly. */
    public ProbeFilter(MethodVisitor counting, MethodVisitor writer) {
        super(Opcodes.ASM9, counting);
        this.counting = counting;
        this.writer = writer;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        if (!owner.equals(ProbeMarker.PROBES) || name.equals("of")) {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
        } else if (name.equals("jump")) {
            marked = true;
        } else {
            mv = writer;
        }
    }

    @Override
    public void visitInsn(int opcode) {
        super.visitInsn(opcode);
        mv = opcode == Opcodes.BASTORE ? counting : mv;
    }

    @Override
    public void visitVarInsn(int opcode, int variable) {
        super.visitVarInsn(opcode, variable);
        mv = opcode == Opcodes.ASTORE ? counting : mv;
    }

    @Override
    public void visitJumpInsn(int opcode, Label label) {
        if (!marked) {
            counting.visitJumpInsn(opcode, label);
        } else if (writer != null) {
            (opcode == Opcodes.GOTO ? writer : counting).visitJumpInsn(opcode, label);
        } else if (opcode == Opcodes.GOTO) {
            counting.visitJumpInsn(original, label);
            original = Opcodes.GOTO;
        } else {
            original = opcode >= Opcodes.IFNULL ? opcode ^ 1 : ((opcode + 1) ^ 1) - 1;
        }
        marked = false;
    }
}
