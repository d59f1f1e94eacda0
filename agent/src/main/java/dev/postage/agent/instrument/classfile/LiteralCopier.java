package dev.postage.agent.instrument.classfile;

import static dev.postage.agent.library.Literals.copy;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Passes on {@linkplain dev.postage.agent.library.Literals copies} of the names in emitted instructions, because ASM hashes them.
 * It would do so only on a miss of the class cache, so the program's counts would depend on the cache.
 */
public final class LiteralCopier extends MethodVisitor {
    public LiteralCopier(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        mv.visitMethodInsn(opcode, copy(owner), copy(name), copy(descriptor), ofInterface);
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        mv.visitFieldInsn(opcode, copy(owner), copy(name), copy(descriptor));
    }

    @Override
    public void visitTypeInsn(int opcode, String type) {
        mv.visitTypeInsn(opcode, copy(type));
    }

    @Override
    public void visitLdcInsn(Object value) {
        mv.visitLdcInsn(value instanceof String text ? copy(text) : value);
    }
}
