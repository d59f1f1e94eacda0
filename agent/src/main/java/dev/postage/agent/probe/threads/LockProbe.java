package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.instrument.metric.Probe;
import dev.postage.agent.instrument.metric.ProbedClass;
import dev.postage.agent.sites.BuiltInMetric;
import java.util.Optional;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Counts the monitors that are entered and the locks of {@code java.util.concurrent} that are acquired, reentrant ones included.
 *
 * <p>A monitor is counted before {@code monitorenter}. Code after it would lie outside the range of the handler that releases the
 * monitor, and the JIT compilers refuse a method that could throw there.
 *
 * <p>A failed {@code tryLock}, an optimistic read, reacquiring a lock after a wait, native {@code synchronized} methods
 * and semaphores do not count.
 */
public final class LockProbe implements Probe {
    private static final String LOCKS = "java/util/concurrent/locks/";

    private final Optional<MetricEmitter> monitors = Optional.of(new Monitors());
    private final Optional<MetricEmitter> reentrant = Optional.of(new Acquisitions("ReentrantLock"));
    private final Optional<MetricEmitter> read = Optional.of(new Acquisitions("ReentrantReadWriteLock.ReadLock"));
    private final Optional<MetricEmitter> write = Optional.of(new Acquisitions("ReentrantReadWriteLock.WriteLock"));
    private final Optional<MetricEmitter> stamped = Optional.of(new Acquisitions("StampedLock"));

    @Override
    public Optional<MetricEmitter> emitterFor(ProbedClass type) {
        return switch (type.name()) {
            case LOCKS + "ReentrantLock" -> reentrant;
            case LOCKS + "ReentrantReadWriteLock$ReadLock" -> read;
            case LOCKS + "ReentrantReadWriteLock$WriteLock" -> write;
            case LOCKS + "StampedLock" -> stamped;
            default -> monitors;
        };
    }

    /** Stack: ..., stamp -> ..., stamp, int; the lowest bit is set unless the stamp is 0. */
    static void isStamp(MethodVisitor mv) {
        mv.visitInsn(Opcodes.DUP2); // stamp, stamp
        mv.visitInsn(Opcodes.LCONST_0); // stamp, stamp, 0
        mv.visitInsn(Opcodes.LCMP); // stamp, sign
    }

    static boolean isSynchronized(MetricCode code) {
        // the JVM ignores the flag of a static initialiser
        return (code.access() & Opcodes.ACC_SYNCHRONIZED) != 0 && !code.name().equals("<clinit>");
    }

    private static final class Monitors implements MetricEmitter {
        private static final String KIND = "synchronized";

        @Override
        public void onEntry(MetricCode code) {
            if (isSynchronized(code)) {
                code.increment(BuiltInMetric.LOCKS, KIND);
            }
        }

        @Override
        public void beforeInstruction(MetricCode code, int opcode) {
            if (opcode == Opcodes.MONITORENTER) {
                code.increment(BuiltInMetric.LOCKS, KIND);
            }
        }
    }

    /** Counts when a lock's public methods return. None of them calls another, and their classes use no monitors. */
    private static final class Acquisitions implements MetricEmitter {
        private final String kind;

        Acquisitions(String kind) {
            this.kind = kind;
        }

        @Override
        public boolean instruments(int access, String name, String descriptor) {
            return switch (name) {
                case "tryLock" -> descriptor.endsWith(")Z");
                case "tryReadLock", "tryWriteLock" -> descriptor.endsWith(")J");
                case "tryConvertToReadLock", "tryConvertToWriteLock" ->
                    (access & Opcodes.ACC_STATIC) == 0 && descriptor.equals("(J)J");
                default -> true;
            };
        }

        @Override
        public void onExit(MetricCode code, boolean thrown) {
            if (thrown) {
                return;
            }
            switch (code.name()) {
                case "lock",
                        "lockInterruptibly",
                        "readLock",
                        "readLockInterruptibly",
                        "writeLock",
                        "writeLockInterruptibly" -> code.increment(BuiltInMetric.LOCKS, kind);
                case "tryLock" -> {
                    code.visitor().visitInsn(Opcodes.DUP); // acquired, acquired
                    countIfSet(code);
                }
                case "tryReadLock", "tryWriteLock" -> {
                    isStamp(code.visitor()); // stamp, acquired
                    countIfSet(code);
                }
                case "tryConvertToReadLock", "tryConvertToWriteLock" -> {
                    isNewStamp(code.visitor()); // stamp, acquired
                    countIfSet(code);
                }
                default -> {
                    return;
                }
            }
        }

        /** Like {@link LockProbe#isStamp}, and not for the method's argument, which it returns if the lock is held in that mode already. */
        private static void isNewStamp(MethodVisitor mv) {
            mv.visitInsn(Opcodes.DUP2); // stamp, stamp
            isStamp(mv); // stamp, stamp, sign
            mv.visitInsn(Opcodes.DUP_X2); // stamp, sign, stamp, sign
            mv.visitInsn(Opcodes.POP); // stamp, sign, stamp
            mv.visitVarInsn(Opcodes.LLOAD, 1); // stamp, sign, stamp, argument
            mv.visitInsn(Opcodes.LCMP); // stamp, sign, sign
            mv.visitInsn(Opcodes.IAND); // stamp, both
        }

        /** Stack: ..., int -> ...; counts the lowest bit. */
        private void countIfSet(MetricCode code) {
            code.push(1); // int, 1
            code.visitor().visitInsn(Opcodes.IAND); // bit
            code.visitor().visitInsn(Opcodes.I2L); // bit
            Items.add(code, BuiltInMetric.LOCKS, kind);
        }
    }
}
