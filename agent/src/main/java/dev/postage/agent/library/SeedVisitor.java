package dev.postage.agent.library;

import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Makes the generators that the program did not seed draw from {@code PostageSeeds}. Their own code still runs. */
public final class SeedVisitor extends MethodVisitor {
    private static final String RANDOM = "java/util/Random";
    private static final String THREAD_LOCAL = "java/util/concurrent/ThreadLocalRandom";
    private static final String PLATFORM = "org/junit/platform/launcher/core/ExecutionListenerAdapter";

    /** Instancio takes its seeds from {@code SecureRandom}, which must stay unpredictable. */
    private static final String INSTANCIO = "org/instancio/support/Seeds";

    /** Must equal {@code PostageSeeds.UNSEEDED}. */
    private static final double UNSEEDED = Double.MAX_VALUE;

    /** The class, a dot, the name and the descriptor. */
    private final String method;

    private SeedVisitor(MethodVisitor next, String method) {
        super(Opcodes.ASM9, next);
        this.method = method;
    }

    /** Whether the class with this internal name needs {@link #patch}. */
    public static boolean concerns(String className) {
        return switch (className) {
            case RANDOM, THREAD_LOCAL, PLATFORM, INSTANCIO, "java/util/SplittableRandom" -> true;
            default -> className.startsWith("jdk/random/") || className.startsWith("jdk/internal/random/");
        };
    }

    public static byte[] patch(byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String type, String sig, String[] thrown) {
                        MethodVisitor next = super.visitMethod(access, name, type, sig, thrown);
                        return new SeedVisitor(next, reader.getClassName() + "." + name + type);
                    }
                },
                0);
        return writer.toByteArray();
    }

    @Override
    public void visitCode() {
        mv.visitCode();
        if (method.equals(RANDOM + ".setSeed(J)V")) {
            mark(0);
        } else if (method.startsWith(PLATFORM + ".executionStarted(")) {
            String engine = "org/junit/platform/engine/";
            mv.visitVarInsn(Opcodes.ALOAD, 1); // descriptor
            mv.visitMethodInsn(
                    Opcodes.INVOKEINTERFACE,
                    engine + "TestDescriptor",
                    "getUniqueId",
                    "()L" + engine + "UniqueId;",
                    true);
            call("starts", "(Ljava/lang/Object;)V"); // (empty)
        }
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean ofInterface) {
        if (method.equals(RANDOM + ".<init>()V") && owner.equals(RANDOM) && name.equals("<init>")) {
            call("seed", "(J)J");
        }
        mv.visitMethodInsn(opcode, owner, name, descriptor, ofInterface);
        // all other generators take their default seed from a shared counter
        if (method.endsWith(".<init>()V") && name.equals("getAndAdd") && descriptor.equals("(J)J")) {
            call("number", "(J)J");
        }
    }

    @Override
    public void visitInsn(int opcode) {
        if (opcode == Opcodes.RETURN && method.equals(RANDOM + ".<init>()V")) {
            mark(UNSEEDED);
        } else if (opcode == Opcodes.IRETURN && method.equals(RANDOM + ".next(I)I")) {
            mv.visitVarInsn(Opcodes.ALOAD, 0); // drawn, this
            mv.visitFieldInsn(Opcodes.GETFIELD, RANDOM, "nextNextGaussian", "D"); // drawn, mark
            mv.visitVarInsn(Opcodes.ILOAD, 1); // drawn, mark, bits
            call("bits", "(IDI)I"); // result
        } else if (opcode == Opcodes.LRETURN
                && (method.equals(THREAD_LOCAL + ".nextSeed()J") || method.equals(INSTANCIO + ".randomSeed()J"))) {
            call("number", "(J)J");
        }
        mv.visitInsn(opcode);
    }

    @Override
    public void visitMaxs(int maxStack, int maxLocals) {
        mv.visitMaxs(maxStack + 3, maxLocals);
    }

    /** A loaded class cannot get another field, and this one is not read before a Gaussian has been stored in it. */
    private void mark(double value) {
        mv.visitVarInsn(Opcodes.ALOAD, 0); // this
        mv.visitLdcInsn(value); // this, mark
        mv.visitFieldInsn(Opcodes.PUTFIELD, RANDOM, "nextNextGaussian", "D"); // (empty)
    }

    private void call(String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKESTATIC, "dev/postage/agent/boot/PostageSeeds", name, descriptor, false);
    }
}
