package dev.postage.agent.probe.threads;

import dev.postage.agent.boot.PostageHandoffs;
import dev.postage.agent.boot.PostageVirtualThreads;
import dev.postage.agent.instrument.classfile.DeclaredMethods;
import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.library.SerialExecutors;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import java.util.concurrent.Executor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the tasks that are handed to other threads, and the threads that are started.
 *
 * <p>A task given to a {@code ForkJoinPool} counts whichever thread ends up running it, and a periodic task counts
 * once. Any executor that runs its queue in {@code execute}, {@code run} or {@code drain} is taken to have no thread of
 * its own, so the tasks that are submitted to it from inside it are missed.
 */
public final class HandoffProbe implements Probe {
    private static final String THREAD = "java/lang/Thread";

    private final Optional<MetricEmitter> threadStarts = Optional.of(new ThreadStarts());

    /** Creates the probe and initialises the classes that it needs. */
    public HandoffProbe() {
        PostageHandoffs.initialize(Executor.class);
        PostageVirtualThreads.initialize();
        // also initialises SerialExecutors
        var unused = new HandoffEmitter(THREAD, false);
    }

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return type.name().equals(THREAD)
                ? threadStarts
                : Optional.of(new HandoffEmitter(type.name(), implementsExecutor(type) || isQueueWorker(type)));
    }

    /**
     * Whether a class is the worker of a serial executor. A shrinker may have renamed the field that leads to its
     * executor.
     */
    private static boolean isQueueWorker(ProbedClass type) {
        return SerialExecutors.isQueueWorker(type.name())
                && new DeclaredMethods(type.reader()).declaresField("this$0", "/SequentialExecutor;");
    }

    private static boolean implementsExecutor(ProbedClass type) {
        for (String name : type.reader().getInterfaces()) {
            if (name.equals("java/util/concurrent/Executor")) {
                return true;
            }
        }
        return false;
    }

    private static final class ThreadStarts implements MetricEmitter {
        private static final String VIRTUAL_THREADS = "dev/postage/agent/boot/PostageVirtualThreads";

        /** {@code VirtualThread} is not instrumented, but it calls this method of {@code Thread} once, when it starts. */
        @Override
        public void onEntry(MetricCode code) {
            if (code.name().equals("inheritScopedValueBindings") && (code.access() & Opcodes.ACC_STATIC) == 0) {
                MethodVisitor mv = code.visitor();
                mv.visitVarInsn(Opcodes.ALOAD, 0); // thread
                mv.visitInsn(Opcodes.DUP); // thread, thread
                mv.visitTypeInsn(Opcodes.INSTANCEOF, "java/lang/VirtualThread"); // thread, virtual
                mv.visitMethodInsn(Opcodes.INVOKESTATIC, VIRTUAL_THREADS, "starts", "(Ljava/lang/Thread;Z)J", false);
                mv.visitInsn(Opcodes.DUP2); // started, started
                code.add(BuiltInMetric.THREADS_STARTED); // started
                code.add(BuiltInMetric.WORK_VIRTUAL_THREAD);
            }
        }

        @Override
        public void afterCall(MetricCode code, Call call) {
            if (call.name().equals("start0")) {
                code.increment(BuiltInMetric.THREADS_STARTED);
            }
        }
    }
}
