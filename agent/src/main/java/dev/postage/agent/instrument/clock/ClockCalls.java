package dev.postage.agent.instrument.clock;

import dev.postage.agent.library.Libraries;
import java.util.List;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Connects the calls of one class to the virtual clock: clock reads are redirected to it, and waits are reported to it.
 * The added code is not counted. Not thread-safe.
 */
public abstract class ClockCalls {
    /** The operand stack slots that the added code needs. */
    static final int STACK = 3;

    /** Leaves all calls unchanged. */
    public static final ClockCalls REAL = new ClockCalls() {
        @Override
        public void emit(
                MethodVisitor mv, int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
        }
    };

    private static final List<String> WAITING = List.of("sleep", "wait", "poll", "poll0", "read0", "readv0");
    private static final List<String> TIMED =
            List.of("awaitNanos(J)J", "tryAcquireNanos(IJ)Z", "tryAcquireSharedNanos(IJ)Z");
    private static final String CLOCK = "dev/postage/agent/boot/PostageClock";
    private static final String DATE = "dev/postage/agent/boot/PostageDate";
    private static final String WAITS = "dev/postage/agent/boot/PostageWaits";

    private ClockCalls() {}

    /** Returns an emitter that uses the virtual clock. */
    public static ClockCalls of(String className) {
        return new Followed(className);
    }

    /** Emits the call, redirected or wrapped if necessary. */
    public abstract void emit(
            MethodVisitor mv, int opcode, String owner, String name, String descriptor, boolean ofInterface);

    private static final class Followed extends ClockCalls {
        private final String className;
        private ClockUse known;

        private Followed(String className) {
            this.className = className;
        }

        /** Returns how this class uses the time. Computed lazily, because few classes read the clock. */
        private ClockUse use() {
            if (known == null) {
                known = ClockUse.of(className);
            }
            return known;
        }

        @Override
        public void emit(
                MethodVisitor mv, int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            // whatever the owner, because a synchronizer calls these on its own class
            if (name.endsWith("Nanos") && TIMED.contains(name + descriptor)) {
                requested(mv);
            }
            switch (owner) {
                case "java/lang/System", "jdk/internal/misc/VM" -> asked(mv, opcode, owner, name, descriptor);
                case "java/lang/Object" -> waiting(mv, opcode, owner, name, descriptor, ofInterface);
                case "java/util/Timer" -> {
                    scheduled(mv, name + descriptor);
                    mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
                }
                case "java/util/concurrent/TimeUnit" -> {
                    mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
                    if (name.equals("toNanos") && descriptor.equals("(J)J") && isConcurrent()) {
                        requested(mv);
                    }
                }
                case "java/util/concurrent/locks/LockSupport" -> parking(mv, owner, name, descriptor);
                case "java/util/concurrent/locks/Condition" -> {
                    if (name.equals("awaitUntil") && descriptor.equals("(Ljava/util/Date;)Z") && !use().ofJdk()) {
                        date(mv, "realDate"); // date
                    }
                    mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
                }
                case "java/util/concurrent/atomic/AtomicInteger",
                        "java/util/concurrent/atomic/AtomicLong",
                        "jdk/internal/misc/Unsafe",
                        "java/util/concurrent/atomic/LongAdder" -> {
                    if (!StartupRaceCalls.emit(mv, className, owner, name, descriptor)) {
                        mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
                    }
                }
                default -> {
                    // a class that extends Thread calls it by its own name
                    boolean sleeps = opcode == Opcodes.INVOKESTATIC && name.equals("sleep");
                    if (sleeps || mayWaitForSockets(owner)) {
                        waiting(mv, opcode, owner, name, descriptor, ofInterface);
                    } else {
                        dated(mv, opcode, owner, name, descriptor, ofInterface);
                    }
                }
            }
        }

        /**
         * Whether a class may wait for sockets. Each operating system has its own classes in {@code sun.nio.ch}. Those
         * for files have a {@code read0} too.
         */
        private static boolean mayWaitForSockets(String owner) {
            return owner.startsWith("sun/nio/ch/")
                    && (!owner.contains("Dispatcher") || owner.endsWith("/SocketDispatcher"));
        }

        private boolean isConcurrent() {
            return className.startsWith("java/util/concurrent/");
        }

        /** Stack: ..., ns -> ..., ns. */
        private static void requested(MethodVisitor mv) {
            mv.visitInsn(Opcodes.DUP2); // ns, ns
            call(mv, WAITS, "requested", "(J)V"); // ns
        }

        private void asked(MethodVisitor mv, int opcode, String owner, String name, String descriptor) {
            String asked = switch (name + descriptor) {
                case "nanoTime()J" -> use().nanoseconds();
                case "currentTimeMillis()J" -> use().millis();
                case "getNanoTimeAdjustment(J)J" -> "nanoTimeAdjustment";
                default -> "";
            };
            if (asked.isEmpty()) {
                mv.visitMethodInsn(opcode, owner, name, descriptor, false);
            } else {
                call(mv, name.equals("nanoTime") ? CLOCK : DATE, asked, descriptor);
            }
        }

        private static void waiting(
                MethodVisitor mv, int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            boolean waits = WAITING.contains(name) && waits(mv, name + descriptor);
            mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
            if (waits && owner.equals("sun/nio/ch/WEPoll")) {
                mv.visitInsn(Opcodes.DUP); // events, events
                call(mv, WAITS, "endsWithEvents", "(I)V"); // events
            } else if (waits) {
                call(mv, WAITS, "ends", "()V");
            }
        }

        /** {@code Timer} runs on real elapsed time, so a date from the program is converted to that clock. */
        private void scheduled(MethodVisitor mv, String kind) {
            if (use().ofJdk()) {
                return;
            }
            switch (kind) {
                case "schedule(Ljava/util/TimerTask;Ljava/util/Date;)V" -> date(mv, "passingDate"); // date
                case "schedule(Ljava/util/TimerTask;Ljava/util/Date;J)V",
                        "scheduleAtFixedRate(Ljava/util/TimerTask;Ljava/util/Date;J)V" -> {
                    mv.visitInsn(Opcodes.DUP2_X1); // period, date, period
                    mv.visitInsn(Opcodes.POP2); // period, date
                    date(mv, "passingDate"); // period, date
                    mv.visitInsn(Opcodes.DUP_X2); // date, period, date
                    mv.visitInsn(Opcodes.POP); // date, period
                }
                default -> {
                    return;
                }
            }
        }

        /** Stack: ..., date -> ..., date. */
        private static void date(MethodVisitor mv, String helper) {
            call(mv, WAITS, helper, "(Ljava/lang/Object;)Ljava/lang/Object;"); // date
            mv.visitTypeInsn(Opcodes.CHECKCAST, "java/util/Date"); // date
        }

        /**
         * Reports the start of a wait with its timeout, which is among the last two arguments. Returns false if it is
         * not a wait.
         */
        private static boolean waits(MethodVisitor mv, String kind) {
            switch (kind) {
                // the last two wait for one socket, and for a kqueue
                case "sleep(J)V", "wait(J)V", "poll(Ljava/io/FileDescriptor;IJ)I", "poll(IJIJ)I" ->
                    mv.visitInsn(Opcodes.DUP2); // ms, ms
                case "sleep(JI)V", "wait(JI)V" -> {
                    mv.visitInsn(Opcodes.DUP_X2); // ns, ms, ns
                    mv.visitInsn(Opcodes.POP); // ns, ms
                    mv.visitInsn(Opcodes.DUP2_X1); // ms, ns, ms
                }
                // the old selector of Windows
                case "poll0(JI[I[I[IJJ)I" -> {
                    mv.visitInsn(Opcodes.DUP2_X2); // buffer, ms, buffer
                    mv.visitInsn(Opcodes.POP2); // buffer, ms
                    mv.visitInsn(Opcodes.DUP2_X2); // ms, buffer, ms
                }
                // epoll, wepoll and poll
                case "wait(IJII)I", "wait(JJII)I", "poll(JII)I" -> {
                    mv.visitInsn(Opcodes.DUP); // ms, ms
                    mv.visitInsn(Opcodes.I2L); // ms, ms
                }
                case "sleep(Ljava/time/Duration;)V" -> {
                    mv.visitInsn(Opcodes.DUP); // duration, duration
                    call(mv, WAITS, "millis", "(Ljava/lang/Object;)J"); // duration, ms
                }
                // a socket without a time-out
                case "read0(Ljava/io/FileDescriptor;JI)I", "readv0(Ljava/io/FileDescriptor;JI)J" ->
                    mv.visitInsn(Opcodes.LCONST_0); // 0
                default -> {
                    return false;
                }
            }
            call(mv, WAITS, "beginsMillis", "(J)V"); // as before
            return true;
        }

        private void parking(MethodVisitor mv, String owner, String name, String descriptor) {
            boolean parks = name.startsWith("park");
            boolean timed = descriptor.endsWith("J)V");
            if (timed && name.equals("parkUntil") && !use().ofJdk()) {
                call(mv, WAITS, "realMillis", "(J)J"); // time
            }
            if (timed && name.equals("parkNanos")) {
                mv.visitInsn(Opcodes.DUP2); // ns, ns
                call(mv, WAITS, isConcurrent() ? "beginsRemainder" : "begins", "(J)V"); // ns
            } else if (timed && name.equals("parkUntil")) {
                mv.visitInsn(Opcodes.DUP2); // time, time
                call(mv, WAITS, "beginsUntil", "(J)V"); // time
            } else if (parks) {
                mv.visitInsn(Opcodes.LCONST_0); // 0
                call(mv, WAITS, "begins", "(J)V"); // (empty)
            }
            mv.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
            if (parks) {
                call(mv, WAITS, "ends", "()V");
            }
        }

        private void dated(
                MethodVisitor mv, int opcode, String owner, String name, String descriptor, boolean ofInterface) {
            boolean passing = ClockUse.returnsDate(owner, name, descriptor) && use().passes();
            // the descriptor comes first, because this runs for nearly every call
            boolean deadline = descriptor.endsWith(")J") && Libraries.setsDeadline(className, owner, name);
            if (passing || deadline) {
                call(mv, DATE, passing ? "asksPassing" : "asksForDeadline", "()V");
            }
            mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
            if (passing || deadline) {
                call(mv, DATE, "asked", "()V");
            }
        }

        private static void call(MethodVisitor mv, String owner, String name, String descriptor) {
            mv.visitMethodInsn(Opcodes.INVOKESTATIC, owner, name, descriptor, false);
        }
    }
}
