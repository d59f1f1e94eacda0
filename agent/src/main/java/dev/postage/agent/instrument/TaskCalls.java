package dev.postage.agent.instrument;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Tasks that one thread hands to another: which methods are their bodies. {@link TaskHandover} has the calls that hand them over. */
final class TaskCalls {
    private static final String TASKS = "dev/postage/agent/boot/PostageTasks";
    static final String OBJECT = "(Ljava/lang/Object;)V";

    private TaskCalls() {}

    /** Whether the method may be what a task does. */
    static boolean isTask(int access, String name, String descriptor) {
        return (access & Opcodes.ACC_STATIC) == 0
                && switch (name) {
                    case "run" -> descriptor.equals("()V");
                    case "call" -> descriptor.equals("()Ljava/lang/Object;");
                    // by which a ForkJoinPool runs its own tasks
                    case "exec" -> descriptor.equals("()Z");
                    default -> false;
                };
    }

    /** Stack: unchanged; a method that accepts tasks is left by an exception. */
    static void rejected(MethodVisitor mv) {
        call(mv, "rejected", "()V");
    }

    /** Stack: unchanged; a method of {@code this} begins. */
    static void begins(MethodVisitor mv) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        call(mv, "begins", OBJECT); // (empty)
    }

    /** Stack: unchanged; it ends. */
    static void ends(MethodVisitor mv) {
        call(mv, "ends", "()V");
    }

    static void call(MethodVisitor mv, String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, TASKS, name, descriptor, false);
    }
}
