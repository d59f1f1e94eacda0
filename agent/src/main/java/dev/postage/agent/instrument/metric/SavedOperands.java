package dev.postage.agent.instrument.metric;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Keeps the operands of one call at a time in local variables, for the emitters of a method. No stack map frame mentions these
 * variables, because there is no jump target between saving and releasing them.
 */
public final class SavedOperands {
    /** The most local variable slots that the operands of a call can take (JVMS 4.3.3). */
    public static final int MOST_LOCALS = 255;

    private static final Type[] NONE = new Type[0];
    private static final Type RECEIVER = Type.getObjectType("java/lang/Object");

    private final int firstLocal;
    private Type[] saved = NONE;
    private int locals;

    SavedOperands(int firstLocal) {
        this.firstLocal = firstLocal;
    }

    /** Stack: the call's operands, unchanged. Does nothing if another emitter has saved them. */
    void save(MethodVisitor mv, MetricEmitter.Call call) {
        if (saved.length > 0) {
            return;
        }
        Type[] arguments = Type.getArgumentTypes(call.descriptor());
        int receivers = call.opcode() == Opcodes.INVOKESTATIC ? 0 : 1;
        saved = new Type[receivers + arguments.length];
        System.arraycopy(arguments, 0, saved, receivers, arguments.length);
        if (receivers > 0) {
            saved[0] = RECEIVER;
        }
        for (int i = saved.length - 1; i >= 0; i--) {
            if (i < receivers) {
                // the original stays on the stack, so that a NullPointerException still names where it came from
                mv.visitInsn(Opcodes.DUP);
            }
            mv.visitVarInsn(saved[i].getOpcode(Opcodes.ISTORE), local(i));
        }
        for (int i = receivers; i < saved.length; i++) {
            push(mv, i);
        }
        locals = Math.max(locals, local(saved.length) - firstLocal);
    }

    /** Stack: ... -> ..., operand. */
    void push(MethodVisitor mv, int index) {
        mv.visitVarInsn(saved[index].getOpcode(Opcodes.ILOAD), local(index));
    }

    /** Stack: unchanged. Clears the references, which would otherwise keep their objects alive until the method ends. */
    void release(MethodVisitor mv) {
        for (int i = 0; i < saved.length; i++) {
            if (saved[i].getSort() >= Type.ARRAY) {
                mv.visitInsn(Opcodes.ACONST_NULL);
                mv.visitVarInsn(Opcodes.ASTORE, local(i));
            }
        }
        saved = NONE;
    }

    /** How many local variable slots have been used. */
    int locals() {
        return locals;
    }

    private int local(int index) {
        int local = firstLocal;
        for (int i = 0; i < index; i++) {
            local += saved[i].getSize();
        }
        return local;
    }
}
