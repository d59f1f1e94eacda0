package dev.postage.agent.instrument.clock;

import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Rewrites the few calls in the JDK whose lasting effect depends on which thread wins a race: thread-local hash codes,
 * per-thread random seeds, and contended counters.
 */
public final class StartupRaceCalls {
    private static final String LOCALS = "dev/postage/agent/boot/PostageThreadSeeds";
    private static final String ADDERS = "dev/postage/agent/boot/PostageAdders";

    private StartupRaceCalls() {}

    /**
     * Emits a deterministic version of the call, if it is one of these.
     *
     * @param className of the calling class
     * @return whether anything was emitted
     */
    static boolean emit(MethodVisitor mv, String className, String owner, String name, String descriptor) {
        switch (className) {
            case "java/lang/ThreadLocal" -> {
                return name.equals("getAndAdd")
                        && descriptor.equals("(I)I")
                        && replaced(mv, owner, name, descriptor, "hashCode", "(I)I");
            }
            case "java/util/concurrent/ThreadLocalRandom" -> {
                return switch (name + descriptor) {
                    case "addAndGet(I)I" -> replaced(mv, owner, name, descriptor, "probe", "(I)I");
                    case "getAndAdd(J)J" -> replaced(mv, owner, name, descriptor, "seed", "(J)J");
                    default -> false;
                };
            }
            case "java/util/concurrent/ConcurrentHashMap" -> {
                if (!name.equals("compareAndSetLong") || !descriptor.equals("(Ljava/lang/Object;JJJ)Z")) {
                    return false;
                }
                mv.visitMethodInsn(
                        Opcodes.INVOKESTATIC, ADDERS, "add", "(L" + owner + ";Ljava/lang/Object;JJJ)Z", false); // done
                return true;
            }
            case "java/util/concurrent/atomic/LongAdder" -> {
                if (!name.equals("casBase") || !descriptor.equals("(JJ)Z")) {
                    return false;
                }
                mv.visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, name, descriptor, false); // done
                // the receiver and the argument of LongAdder.add
                mv.visitVarInsn(Opcodes.ALOAD, 0); // done, this
                mv.visitVarInsn(Opcodes.LLOAD, 1); // done, this, added
                mv.visitMethodInsn(Opcodes.INVOKESTATIC, ADDERS, "addToBase", "(ZLjava/lang/Object;J)Z", false); // done
                return true;
            }
            default -> {
                return false;
            }
        }
    }

    private static boolean replaced(
            MethodVisitor mv, String owner, String name, String descriptor, String helper, String type) {
        mv.visitMethodInsn(Opcodes.INVOKEVIRTUAL, owner, name, descriptor, false); // number
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, LOCALS, helper, type, false); // number
        return true;
    }
}
