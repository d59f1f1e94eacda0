package dev.postage.agent.probe.threads;

import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Finds out whether a method may wait after {@code tryLock()} has failed. A single thread never takes that branch, so only the
 * bytecode can tell.
 */
final class WaitFinder extends ClassVisitor {
    private final String method;
    private final Calls calls = new Calls();

    /** @param method its name and descriptor */
    WaitFinder(String method) {
        super(Opcodes.ASM9);
        this.method = method;
    }

    boolean findsWaitIn(ClassReader reader) {
        reader.accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
        return calls.waits;
    }

    /** Whether a method that acquires a lock gives up at once if another thread holds it. */
    static boolean onlyTries(String name, String descriptor) {
        return name.startsWith("try") && !descriptor.contains("TimeUnit;");
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return method.equals(name + descriptor) ? calls : null;
    }

    private static final class Calls extends MethodVisitor {
        boolean waits;

        Calls() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            waits |= switch (name) {
                case "onSpinWait", "yield", "sleep", "park", "parkNanos" -> true;
                default -> SharedLockEmitter.acquires(name, descriptor) && !onlyTries(name, descriptor);
            };
        }
    }
}
