package dev.postage.agent.instrument.plan;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Emits the calls that follow suspend functions and their continuations across suspensions. */
public final class CoroutineCalls {
    private static final String COROUTINES = "dev/postage/agent/boot/PostageCoroutines";
    private static final String OBJECT = "(Ljava/lang/Object;)V";
    private static final String TWO_OBJECTS = "(Ljava/lang/Object;Ljava/lang/Object;)V";

    private CoroutineCalls() {}

    /** Stack: unchanged; {@code this} has been constructed. */
    static void created(MethodVisitor mv) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        call(mv, "created", OBJECT); // (empty)
    }

    /** Stack: unchanged; the body of {@code this} begins. */
    static void resumes(MethodVisitor mv) {
        callWithResult(mv, "resumes");
    }

    /** Stack: unchanged; the body of {@code this} suspends, returns or throws. */
    static void pauses(MethodVisitor mv) {
        call(mv, "pauses", "()V");
    }

    /** Stack: unchanged; {@code this} is given a result. */
    static void receives(MethodVisitor mv) {
        callWithResult(mv, "receives");
    }

    /** Stack: unchanged; a suspend function begins that is a delivery point, or else a test. */
    static void callBegins(MethodVisitor mv, int access, String descriptor, int method, boolean delivery) {
        boolean isStatic = (access & Opcodes.ACC_STATIC) != 0;
        // the size includes a slot for this, even if the method is static
        int lastArgument = (Type.getArgumentsAndReturnSizes(descriptor) >> 2) - (isStatic ? 2 : 1);
        mv.visitVarInsn(Opcodes.ALOAD, lastArgument); // completion
        if (isStatic || delivery) {
            mv.visitInsn(Opcodes.ACONST_NULL); // completion, null
        } else {
            mv.visitVarInsn(Opcodes.ALOAD, 0); // completion, this
        }
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // completion, self, class
        CounterCalls.push(mv, method); // completion, self, class, method
        CounterCalls.push(mv, delivery ? 1 : 0); // completion, self, class, method, delivery
        call(mv, "callBegins", "(Ljava/lang/Object;Ljava/lang/Object;IIZ)V"); // (empty)
    }

    /** Stack: unchanged, with the result or exception on top; the suspend function ends. */
    static void callEnds(MethodVisitor mv, boolean thrown) {
        if (thrown) {
            call(mv, "callThrows", "()V"); // exception
        } else {
            mv.visitInsn(Opcodes.DUP); // result, result
            call(mv, "callReturns", OBJECT); // result
        }
    }

    private static void callWithResult(MethodVisitor mv, String name) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        mv.visitVarInsn(Opcodes.ALOAD, 1); // this, result
        call(mv, name, TWO_OBJECTS); // (empty)
    }

    private static void call(MethodVisitor mv, String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, COROUTINES, name, descriptor, false);
    }
}
