package dev.postage.agent.determinism;

import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Makes the main thread initialise {@code jdk.internal.misc.VM} before it starts the finalizer thread. Both need that
 * class, and the race between them would change the order of identity hash codes. This happens before counting begins.
 */
final class FinalizerStartPatch extends ClassVisitor {
    /** The class whose initialisation starts the finalizer's thread. */
    static final String STARTER = "java/lang/ref/Finalizer";

    private static final String SHARED = "jdk/internal/misc/VM";

    FinalizerStartPatch(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        MethodVisitor next = cv.visitMethod(access, name, descriptor, signature, exceptions);
        return name.equals("<clinit>") ? new Initialising(next) : next;
    }

    private static final class Initialising extends MethodVisitor {
        private Initialising(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitCode() {
            mv.visitCode();
            mv.visitMethodInsn(Opcodes.INVOKESTATIC, SHARED, "initLevel", "()I", false); // level
            mv.visitInsn(Opcodes.POP); // (empty)
        }
    }
}
