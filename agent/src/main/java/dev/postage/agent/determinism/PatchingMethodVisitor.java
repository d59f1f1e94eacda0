package dev.postage.agent.determinism;

import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Replaces each matching instruction with one that pushes a constant, so that the instruction count stays the same. */
final class PatchingMethodVisitor extends MethodVisitor {
    private final List<ConstantPatch.Source> sources;
    private final PatchingClassVisitor patched;

    PatchingMethodVisitor(MethodVisitor next, List<ConstantPatch.Source> sources, PatchingClassVisitor patched) {
        super(Opcodes.ASM9, next);
        this.sources = sources;
        this.patched = patched;
    }

    @Override
    public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
        Optional<Object> constant = opcode == Opcodes.GETSTATIC ? constant(owner, name, descriptor) : Optional.empty();
        if (constant.isPresent()) {
            mv.visitLdcInsn(constant.get()); // constant
        } else {
            mv.visitFieldInsn(opcode, owner, name, descriptor);
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        Optional<Object> constant =
                opcode == Opcodes.INVOKESTATIC ? constant(owner, name, descriptor) : Optional.empty();
        if (constant.isPresent()) {
            mv.visitLdcInsn(constant.get()); // constant
        } else {
            mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
        }
    }

    private Optional<Object> constant(String owner, String name, String descriptor) {
        for (ConstantPatch.Source source : sources) {
            if (source.is(owner, name, descriptor)) {
                patched.replaced();
                return Optional.of(source.constant());
            }
        }
        return Optional.empty();
    }
}
