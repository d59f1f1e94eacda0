package dev.postage.agent.determinism;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Makes a method handle convert its arguments in their own order, instead of that of identity hash codes. Since JDK 27,
 * waiting for a monitor uses up such a code, so timing would decide which code is generated for a reflective call.
 *
 * <p>The map of conversions also gets a single bucket, because collisions would otherwise change what it costs. That
 * holds for up to eight different conversions, after which {@code HashMap} splits the bucket.
 */
final class ConversionOrderPatch extends MethodVisitor {
    private static final String MAP = "java/util/LinkedHashMap";

    /** More entries than a method can have arguments. */
    private static final float LOAD_FACTOR = 256;

    private int extraStack;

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
            mv.visitInsn(Opcodes.POP);
            mv.visitTypeInsn(Opcodes.NEW, MAP);
            mv.visitInsn(Opcodes.DUP);
            mv.visitInsn(Opcodes.ICONST_1);
            mv.visitLdcInsn(LOAD_FACTOR);
            mv.visitMethodInsn(Opcodes.INVOKESPECIAL, MAP, "<init>", "(IF)V", false);
            extraStack = 3;
        } else {
            mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
        }
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        mv.visitMaxs(maxStack + extraStack, maxLocals);
    }
}
