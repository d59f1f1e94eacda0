package dev.postage.agent.instrument.plan;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Recognises methods that may be the body of a task, and emits their callbacks. {@link TaskHandover} covers the calls
 * that submit tasks.
 */
final class TaskCalls {
    private static final String TASKS = "dev/postage/agent/boot/PostageTasks";
    static final String OBJECT = "(Ljava/lang/Object;)V";

    private TaskCalls() {}

    /** Whether the method may be the body of a task. */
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

    /** Stack: unchanged; the task {@code this} starts to run. */
    static void begins(MethodVisitor mv, String method) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        CounterCalls.push(mv, method.equals("exec") ? 1 : 0); // this, forked
        call(mv, "begins", "(Ljava/lang/Object;Z)V"); // (empty)
    }

    /** Stack: unchanged; the task returns or throws. */
    static void ends(MethodVisitor mv) {
        call(mv, "ends", "()V");
    }

    static void call(MethodVisitor mv, String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, TASKS, name, descriptor, false);
    }
}
