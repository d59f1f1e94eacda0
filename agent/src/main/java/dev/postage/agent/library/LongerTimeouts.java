package dev.postage.agent.library;

import java.util.ArrayList;
import java.util.List;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Multiplies the timeouts of test frameworks, so that a test which counting slows down can finish. Thread-safe. */
public final class LongerTimeouts {
    /** Enough for a tight loop, which counting slows down most. A test that hangs takes this much longer to fail. */
    private static final Double FACTOR = 30.0;

    private final List<TimeoutRead> reads = new ArrayList<>();

    public LongerTimeouts() {
        for (Library library : Libraries.ALL) {
            reads.addAll(library.timeoutReads());
        }
    }

    /** The class with longer timeouts, or the same array if it reads none. The name is an internal name. */
    public byte[] patch(String className, byte[] classFile) {
        byte[] patched = classFile;
        for (TimeoutRead read : reads) {
            if (read.readers().matches(className)) {
                patched = multiply(read.member(), patched);
            }
        }
        return patched;
    }

    private static byte[] multiply(String member, byte[] classFile) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(
                new ClassVisitor(Opcodes.ASM9, writer) {
                    @Override
                    public MethodVisitor visitMethod(
                            int access, String name, String descriptor, String signature, String[] exceptions) {
                        return new Multiplier(
                                super.visitMethod(access, name, descriptor, signature, exceptions), member);
                    }
                },
                0);
        return writer.toByteArray();
    }

    private static final class Multiplier extends MethodVisitor {
        private final String member;

        Multiplier(MethodVisitor next, String member) {
            super(Opcodes.ASM9, next);
            this.member = member;
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            super.visitFieldInsn(opcode, owner, name, descriptor);
            if (opcode == Opcodes.GETFIELD && name.equals(member) && descriptor.equals("J")) {
                multiplyResult();
            }
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            if (name.equals(member) && descriptor.equals("()J")) {
                multiplyResult();
            }
        }

        /** A double saturates where a long would overflow. */
        private void multiplyResult() {
            super.visitInsn(Opcodes.L2D); // timeout
            super.visitLdcInsn(FACTOR); // timeout, factor
            super.visitInsn(Opcodes.DMUL); // product
            super.visitInsn(Opcodes.D2L); // product
        }

        @Override
        public void visitMaxs(int maxStack, int maxLocals) {
            super.visitMaxs(maxStack + 2, maxLocals);
        }
    }
}
