package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.library.EventLoops;
import dev.postage.agent.library.Libraries;
import dev.postage.agent.library.SerialExecutors;
import dev.postage.agent.sites.BuiltInMetric;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/** Makes the methods of a class that accept tasks report to {@code PostageHandoffs}, along with what they know of a task's thread. */
final class HandoffEmitter implements MetricEmitter {
    private static final String HANDOFFS = "dev/postage/agent/boot/PostageHandoffs";
    private static final String CONCURRENT = "java/util/concurrent/";
    private static final String THREAD_POOL = CONCURRENT + "ThreadPoolExecutor";
    private static final String ONE_OBJECT = "(Ljava/lang/Object;)V";
    private static final String TWO_OBJECTS = "(Ljava/lang/Object;Ljava/lang/Object;)V";

    private final String className;

    /** Whether instances of the class have a queue of tasks, or are the worker of one. */
    private final boolean mayDrain;

    /** @param executor whether the class is the worker of a queue, or itself implements {@code Executor}, which pools and event loops only do indirectly */
    HandoffEmitter(String className, boolean executor) {
        this.className = className;
        this.mayDrain = executor || SerialExecutors.isTaskQueue(className);
    }

    @Override
    public boolean instruments(int access, String name, String descriptor) {
        return (access & Opcodes.ACC_STATIC) == 0
                && (acceptsTask(name, descriptor)
                        || drains(name, descriptor)
                        || SerialExecutors.runsOnCreator(className)
                        || className.equals(THREAD_POOL)
                        || EventLoops.wakesThread(className, name))
                && !EventLoops.staysOnTestThread(className);
    }

    private boolean acceptsTask(String name, String descriptor) {
        return switch (name) {
            case "execute" -> descriptor.startsWith("(Ljava/lang/Runnable;");
            case "delayedExecute" -> className.equals(CONCURRENT + "ScheduledThreadPoolExecutor");
            case "externalSubmit", "poolSubmit", "scheduleDelayedTask" -> className.equals(CONCURRENT + "ForkJoinPool");
            case "fork" -> className.equals(CONCURRENT + "ForkJoinTask");
            case "start" -> className.equals(CONCURRENT + "ThreadPerTaskExecutor");
            case "sched" -> className.equals("java/util/Timer");
            default ->
                EventLoops.schedulesTask(className, name, descriptor)
                        || Libraries.COROUTINES.dispatches(name, descriptor);
        };
    }

    private boolean drains(String name, String descriptor) {
        return mayDrain && SerialExecutors.runsQueue(name, descriptor);
    }

    @Override
    public void onEntry(MetricCode code) {
        if (acceptsTask(code.name(), code.descriptor())) {
            reportTask(code);
        } else if (drains(code.name(), code.descriptor())) {
            reportDrain(code.visitor());
        } else if (code.name().equals("shutdown") && SerialExecutors.runsOnCreator(className)) {
            reportThis(code.visitor(), "abandons");
        }
        if (className.equals(THREAD_POOL)) {
            reportThreadPool(code);
        }
    }

    private static void reportTask(MetricCode code) {
        MethodVisitor mv = code.visitor();
        boolean execute = code.name().equals("execute");
        mv.visitVarInsn(Opcodes.ALOAD, 0); // executor
        if (execute) {
            mv.visitVarInsn(Opcodes.ALOAD, 1); // executor, task
        } else if (Libraries.COROUTINES.dispatches(code.name(), code.descriptor())) {
            mv.visitVarInsn(Opcodes.ALOAD, parameterSlots(code) - 1); // dispatcher, coroutine
        } else {
            mv.visitInsn(Opcodes.ACONST_NULL); // executor, null
        }
        // a queue in front of an executor, such as the TaskQueue of Vert.x, need not be an Executor itself
        boolean queue = code.descriptor().equals("(Ljava/lang/Runnable;Ljava/util/concurrent/Executor;)V");
        call(mv, execute && !queue ? "executes" : "accepts", TWO_OBJECTS);
    }

    private void reportDrain(MethodVisitor mv) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // executor or its worker
        if (SerialExecutors.isQueueWorker(className)) {
            String outer = "L" + className.substring(0, className.lastIndexOf('$')) + ";";
            mv.visitFieldInsn(Opcodes.GETFIELD, className, "this$0", outer); // executor
        }
        call(mv, "drains", ONE_OBJECT);
    }

    private static void reportThis(MethodVisitor mv, String method) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // executor
        call(mv, method, ONE_OBJECT);
    }

    private static int parameterSlots(MetricCode code) {
        return Type.getArgumentsAndReturnSizes(code.descriptor()) >> 2;
    }

    private static void reportThreadPool(MetricCode code) {
        MethodVisitor mv = code.visitor();
        switch (code.name()) {
            case "execute" -> reportPoolSize(mv, "maximumPoolSize");
            // called by ScheduledThreadPoolExecutor, which never grows beyond its core size
            case "ensurePrestart" -> reportPoolSize(mv, "corePoolSize");
            case "reject" -> {
                code.push(1); // true
                call(mv, "stays", "(Z)V");
            }
            case "runWorker" -> reportThis(mv, "worksFor");
            default -> {
                return;
            }
        }
    }

    private static void reportPoolSize(MethodVisitor mv, String field) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // pool
        mv.visitInsn(Opcodes.DUP); // pool, pool
        mv.visitFieldInsn(Opcodes.GETFIELD, THREAD_POOL, field, "I"); // pool, size
        call(mv, "runsIn", "(Ljava/lang/Object;I)V");
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        MethodVisitor mv = code.visitor();
        if (EventLoops.asksForOwnThread(call.name(), call.descriptor())) {
            mv.visitInsn(Opcodes.DUP); // answer, answer
            call(mv, "stays", "(Z)V");
        } else if (EventLoops.wakesThread(className, code.name())
                && EventLoops.returnsThread(call.name(), call.descriptor())) {
            mv.visitInsn(Opcodes.DUP); // thread, thread
            call(mv, "runsOn", "(Ljava/lang/Thread;)V");
        } else if (call.initialisesThis() && SerialExecutors.runsOnCreator(className)) {
            reportThis(mv, "adopts");
        }
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        MethodVisitor mv = code.visitor();
        if (code.name().equals("runWorker")) {
            mv.visitInsn(Opcodes.ACONST_NULL); // null
            call(mv, "worksFor", ONE_OBJECT);
        } else if (!thrown && acceptsTask(code.name(), code.descriptor())) {
            call(mv, "returns", "()J"); // handoffs
            code.add(BuiltInMetric.HANDOFFS);
        } else if (acceptsTask(code.name(), code.descriptor()) || drains(code.name(), code.descriptor())) {
            call(mv, "leaves", "()V");
        }
    }

    private static void call(MethodVisitor mv, String method, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, HANDOFFS, method, descriptor, false);
    }
}
