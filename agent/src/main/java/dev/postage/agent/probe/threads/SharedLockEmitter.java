package dev.postage.agent.probe.threads;

import dev.postage.agent.instrument.metric.MetricCode;
import dev.postage.agent.instrument.metric.MetricEmitter;
import dev.postage.agent.sites.BuiltInMetric;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;
import net.bytebuddy.jar.asm.Type;

/**
 * Reports where one class takes and releases locks. Those of {@code java.util.concurrent} are reported by their
 * callers, which know their names.
 *
 * <p>The JIT compilers refuse a method that could throw while it holds a monitor outside the range of the handler that
 * releases it, or the other way round. So a block is reported before {@code monitorenter}, and again at the first
 * instruction after {@code monitorexit} that cannot be part of leaving another block.
 *
 * <p>Releases only matter for the work under a lock, which a JVM with buffers does not count.
 */
final class SharedLockEmitter implements MetricEmitter {
    private static final String LOCKS = "dev/postage/agent/boot/PostageSharedLocks";

    private final ClassReader reader;
    private final String className;
    private final boolean classConstants;
    private int unreportedExits;

    /** Whether the current call may acquire a lock. */
    private boolean acquiring;

    /** @param classConstants whether the class file is new enough to load a class as a constant */
    SharedLockEmitter(ClassReader reader, boolean classConstants) {
        this.reader = reader;
        this.className = reader.getClassName();
        this.classConstants = classConstants;
    }

    /** Initialises this class and those that it uses; to be called before the program starts. */
    static void initialize() {
        var unused = new WaitFinder("");
    }

    @Override
    public void onEntry(MetricCode code) {
        unreportedExits = 0;
        if (!LockProbe.isSynchronized(code)) {
            return;
        }
        boolean isStatic = (code.access() & Opcodes.ACC_STATIC) != 0;
        if (isStatic) {
            // an interned string is as long-lived as the class that it stands for
            code.visitor().visitLdcInsn(classConstants ? Type.getObjectType(className) : className + ".class");
        } else {
            code.visitor().visitVarInsn(Opcodes.ALOAD, 0);
        }
        entersMonitor(code, MetricCode.simpleName(className) + (isStatic ? ".class" : ".this"));
    }

    @Override
    public void onExit(MetricCode code, boolean thrown) {
        if (LockProbe.isSynchronized(code)) {
            leavesMonitor(code);
        }
    }

    @Override
    public void beforeInstruction(MetricCode code, int opcode) {
        if (opcode == Opcodes.MONITOREXIT) {
            unreportedExits++;
        } else if (opcode != Opcodes.ALOAD && opcode != Opcodes.NOP) {
            for (; unreportedExits > 0; unreportedExits--) {
                leavesMonitor(code);
            }
        }
        if (opcode == Opcodes.MONITORENTER) {
            code.visitor().visitInsn(Opcodes.DUP); // monitor, monitor
            entersMonitor(code, code.nameOfReference());
        }
    }

    @Override
    public void beforeCall(MetricCode code, Call call) {
        // the caller of an override has reported it already
        boolean reported = call.opcode() == Opcodes.INVOKESPECIAL && call.name().equals(code.name());
        boolean possible = call.opcode() != Opcodes.INVOKESTATIC && !reported;
        acquiring = possible && (acquires(call.name(), call.descriptor()) || asksForReadStamp(call));
        if (acquiring) {
            code.saveOperands(call);
        } else if (possible && releases(call) && !code.isBuffered()) {
            code.saveOperands(call);
            code.pushOperand(0); // lock
            code.pushPendingInstructions(); // lock, pending
            code.pushInstructionCounter(); // lock, pending, page, method
            report(code, "unlocks", "(Ljava/lang/Object;I[JI)V");
        }
    }

    @Override
    public void afterCall(MetricCode code, Call call) {
        if (acquiring && (asksForReadStamp(call) || mayWait(code, call))) {
            pushAcquired(code.visitor(), call.descriptor()); // acquired
            String item = item(call.descriptor().startsWith("()") ? code.nameOfReference() : code.nameOfLockField());
            toReadSlot(code, item); // readSlot
            code.pushOperand(0); // readSlot, lock
            String counters = pushCounters(code, item, asksForReadStamp(call));
            report(code, "locked", "(ILjava/lang/Object;" + counters + ")V");
        } else if (acquiring && !code.isBuffered()) {
            pushAcquired(code.visitor(), call.descriptor()); // acquired
            code.pushOperand(0); // acquired, lock
            report(code, "tried", "(ILjava/lang/Object;)V");
        }
    }

    private boolean mayWait(MetricCode code, Call call) {
        return !WaitFinder.onlyTries(call.name(), call.descriptor())
                || new WaitFinder(code.name() + code.descriptor()).findsWaitIn(reader);
    }

    /**
     * Whether a method with this signature acquires a lock. The owner may be any subtype or interface of a lock, so the
     * receiver is checked at run time.
     */
    static boolean acquires(String name, String descriptor) {
        return switch (name) {
            case "lock", "lockInterruptibly" -> descriptor.equals("()V");
            case "tryLock" -> descriptor.endsWith(")Z");
            case "writeLock", "writeLockInterruptibly", "tryWriteLock", "tryConvertToWriteLock" ->
                descriptor.endsWith(")J");
            default -> false;
        };
    }

    private static boolean asksForReadStamp(Call call) {
        return switch (call.name()) {
            case "readLock", "readLockInterruptibly" -> call.descriptor().equals("()J");
            case "tryReadLock" -> call.descriptor().endsWith("TimeUnit;)J");
            default -> false;
        };
    }

    private static boolean releases(Call call) {
        return switch (call.name()) {
            case "unlock", "unlockWrite", "tryUnlockWrite", "tryConvertToReadLock", "tryConvertToOptimisticRead" ->
                true;
            default -> false;
        };
    }

    /** Stack: ..., result -> ..., result, int; 0 if the call has not acquired the lock. */
    private static void pushAcquired(MethodVisitor mv, String descriptor) {
        if (descriptor.endsWith("J")) {
            LockProbe.isStamp(mv);
        } else {
            mv.visitInsn(descriptor.endsWith("Z") ? Opcodes.DUP : Opcodes.ICONST_1);
        }
    }

    /** Stack: ..., acquired -> ..., slot; -1 if not acquired. An emitter has no room on the stack for both. */
    private static void toReadSlot(MetricCode code, String item) {
        MethodVisitor mv = code.visitor();
        code.push(1); // acquired, 1
        mv.visitInsn(Opcodes.IAND); // 1 or 0
        code.push(1); // 1 or 0, 1
        mv.visitInsn(Opcodes.ISUB); // 0 or -1
        code.pushIndex(BuiltInMetric.LOCKS_READ, item); // 0 or -1, slot
        mv.visitInsn(Opcodes.IOR); // slot or -1
    }

    /** Stack: ..., monitor -> .... */
    private void entersMonitor(MetricCode code, String name) {
        report(code, "entersMonitor", "(Ljava/lang/Object;" + pushCounters(code, item(name), false) + ")V");
    }

    private static void leavesMonitor(MetricCode code) {
        if (!code.isBuffered()) {
            code.pushPendingInstructions(); // pending
            report(code, "leavesMonitor", "(I)V");
        }
    }

    /** Stack: ... -> ..., pending, page, method, slot; or class, slot in a buffered method. Returns their descriptors. */
    private String pushCounters(MetricCode code, String item, boolean readStamp) {
        if (code.isBuffered()) {
            return code.pushSlot(readStamp ? BuiltInMetric.LOCKS_READ : BuiltInMetric.LOCKS_SHARED, item);
        }
        code.pushPendingInstructions();
        code.pushInstructionCounter();
        if (readStamp) {
            code.pushIndex(BuiltInMetric.LOCKS_READ, item);
        } else {
            code.pushAdjacentSlots(BuiltInMetric.LOCKS_SHARED, BuiltInMetric.LOCKS_INSTRUCTIONS, item);
        }
        return "I[JII";
    }

    private String item(String name) {
        return name.isEmpty() ? "(unnamed, in " + MetricCode.simpleName(className) + ")" : name;
    }

    private static void report(MetricCode code, String method, String descriptor) {
        code.visitor().visitMethodInsn(Opcodes.INVOKESTATIC, LOCKS, method, descriptor, false);
    }
}
