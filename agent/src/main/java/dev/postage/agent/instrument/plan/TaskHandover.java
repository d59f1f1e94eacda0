package dev.postage.agent.instrument.plan;

import dev.postage.agent.instrument.classfile.Descriptors;
import dev.postage.agent.library.Libraries;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** The kinds of calls that hand a task to another thread. They differ in where the task is on the operand stack. */
public enum TaskHandover {
    /** The call hands nothing over. */
    NONE,
    /** The task is the last argument, or the receiver if there are no arguments. */
    ON_TOP,
    /** The task is the receiver, and there is one argument. */
    BELOW_TOP,
    /** A pool's internal call, which has no task of its own. Threads that it starts are not tasks. */
    INTERNAL,
    /** A coroutine is passed to its dispatcher, which may or may not use another thread. */
    DISPATCH;

    private static final String POOL = "java/util/concurrent/ForkJoinPool";
    private static final String THREAD = "java/lang/Thread";
    private static final String RUNNABLE = "(Ljava/lang/Runnable;)V";

    /** The kind of a call that is made in the given method. */
    public static TaskHandover at(MethodPlan caller, int opcode, String owner, String name, String descriptor) {
        if (Libraries.COROUTINES.wrapsTask(owner, name)) {
            return INTERNAL;
        }
        TaskHandover kind = opcode == Opcodes.INVOKESTATIC ? NONE : of(owner, name, descriptor);
        if (kind == DISPATCH && !Libraries.COROUTINES.isRuntimeClass(caller.className())) {
            // the program uses a dispatcher as an executor
            return ON_TOP;
        }
        return kind != NONE && caller.className().equals(POOL) && schedulesVirtualThreads(caller) && kind != INTERNAL
                ? NONE
                : kind;
    }

    /**
     * Whether the JDK calls this pool method to run a virtual thread that is ready, which is not a new task. Other
     * callers are instrumented.
     */
    private static boolean schedulesVirtualThreads(MethodPlan poolMethod) {
        return poolMethod.name().equals("lazySubmit")
                || (poolMethod.name().equals("execute")
                        && poolMethod.descriptor().equals(RUNNABLE));
    }

    /** The kind of a call of this instance method, wherever it is made. */
    static TaskHandover of(String owner, String name, String descriptor) {
        return switch (name) {
            case "execute" -> onTopIf(descriptor.equals(RUNNABLE));
            case "delayedExecute" -> onTopIf(descriptor.equals("(Ljava/util/concurrent/RunnableScheduledFuture;)V"));
            case "fork" -> onTopIf(descriptor.equals("()Ljava/util/concurrent/ForkJoinTask;"));
            case "externalSubmit", "poolSubmit", "scheduleDelayedTask" ->
                onTopIf(owner.equals(POOL) && descriptor.contains(";)"));
            case "createWorker" -> owner.equals(POOL) ? INTERNAL : NONE;
            case "add" -> onTopIf(owner.equals("java/util/TaskQueue") && descriptor.contains(";)"));
            // a virtual thread has no start0, and its own class is not instrumented
            case "start", "start0" -> owner.equals(THREAD) ? ofStart(descriptor) : NONE;
            default -> Libraries.COROUTINES.dispatches(name, descriptor) ? DISPATCH : NONE;
        };
    }

    private static TaskHandover ofStart(String descriptor) {
        return Descriptors.shape(true, descriptor).equals("(LL)V") ? BELOW_TOP : onTopIf(descriptor.equals("()V"));
    }

    private static TaskHandover onTopIf(boolean condition) {
        return condition ? ON_TOP : NONE;
    }

    /** Stack: the call's operands, unchanged. */
    public void before(MethodVisitor mv) {
        // no switch: over an enum it would load NoSuchFieldError before the program does
        if (this == NONE) {
            return;
        }
        if (this == INTERNAL) {
            mv.visitInsn(Opcodes.ACONST_NULL); // null
        } else if (this == BELOW_TOP) {
            mv.visitInsn(Opcodes.DUP2); // task, argument, task, argument
            mv.visitInsn(Opcodes.POP); // task, argument, task
        } else {
            mv.visitInsn(Opcodes.DUP); // task, task
        }
        TaskCalls.call(mv, this == DISPATCH ? "dispatches" : "hands", TaskCalls.OBJECT); // (operands)
    }

    /** Stack: unchanged; the call has returned. */
    public void after(MethodVisitor mv) {
        if (this != NONE) {
            TaskCalls.call(mv, "handed", "()V");
        }
    }
}
