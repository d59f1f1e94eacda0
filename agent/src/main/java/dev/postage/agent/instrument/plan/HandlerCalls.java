package dev.postage.agent.instrument.plan;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Emits the calls that watch a method which could be a handler. */
final class HandlerCalls {
    private static final String HANDLERS = "dev/postage/agent/boot/PostageHandlers";

    private HandlerCalls() {}

    /**
     * Stack: unchanged; the method begins.
     *
     * @param number its number among such methods of its class
     */
    static void begins(MethodVisitor mv, String name, String descriptor, int number) {
        Type[] parameters = Type.getArgumentTypes(descriptor);
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        if (parameters.length > 0 && parameters[0].getSort() == Type.OBJECT) {
            mv.visitVarInsn(Opcodes.ALOAD, 1); // this, message
        } else {
            mv.visitInsn(Opcodes.ACONST_NULL); // this, null
        }
        mv.visitLdcInsn(name); // this, message, name
        CounterCalls.push(mv, parameters.length == 0 ? 1 : 0); // this, message, name, task
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // this, message, name, task, class
        CounterCalls.push(mv, number); // this, message, name, task, class, number
        CounterCalls.call(mv, HANDLERS, "begins", "(Ljava/lang/Object;Ljava/lang/Object;Ljava/lang/String;ZII)V");
    }

    /** Stack: unchanged; a method begins to which a router could dispatch. */
    static void dispatched(MethodVisitor mv, MethodPlan method, int number) {
        if ((method.access() & Opcodes.ACC_STATIC) == 0) {
            mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        } else {
            mv.visitInsn(Opcodes.ACONST_NULL); // null
        }
        mv.visitLdcInsn(method.name()); // this, name
        mv.visitLdcInsn(method.descriptor()); // this, name, descriptor
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // this, name, descriptor, class
        CounterCalls.push(mv, number); // this, name, descriptor, class, number
        CounterCalls.call(mv, HANDLERS, "dispatched", "(Ljava/lang/Object;Ljava/lang/String;Ljava/lang/String;II)V");
    }

    /** Stack: unchanged; the method returns or throws. */
    static void ends(MethodVisitor mv, boolean thrown, int number) {
        CounterCalls.push(mv, thrown ? 1 : 0); // thrown
        mv.visitLdcInsn(CounterCalls.CLASS_NUMBER); // thrown, class
        CounterCalls.push(mv, number); // thrown, class, number
        CounterCalls.call(mv, HANDLERS, "ends", "(ZII)V"); // (empty)
    }
}
