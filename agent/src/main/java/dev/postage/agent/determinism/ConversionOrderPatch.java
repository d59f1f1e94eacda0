package dev.postage.agent.determinism;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Makes a method handle convert its arguments in their own order, instead of that of identity hash codes. Since JDK 27,
 * waiting for a monitor uses up such a code, so timing would decide which code is generated for a reflective call.
 */
final class ConversionOrderPatch extends MethodVisitor {
    ConversionOrderPatch(MethodVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Older releases are left alone, so that their baselines stay valid. */
    static boolean appliesTo(String className, int release) {
        return release >= 27 && className.equals("java/lang/invoke/MethodHandleImpl");
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        if (owner.equals("java/util/HashMap") && name.equals("newHashMap")) {
            mv.visitMethodInsn(
                    opcode, "java/util/LinkedHashMap", "newLinkedHashMap", "(I)Ljava/util/LinkedHashMap;", false);
        } else {
            mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
        }
    }
}
