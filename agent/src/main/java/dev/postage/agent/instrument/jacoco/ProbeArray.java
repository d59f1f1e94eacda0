package dev.postage.agent.instrument.jacoco;

import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Reads the arguments with which a class asks JaCoCo's runtime for its probe array. */
public final class ProbeArray extends ClassVisitor {
    /** The class in whose field {@code data} JaCoCo keeps its runtime; empty if the class has no probes. */
    public String runtime = "";

    /** JaCoCo's checksum of the original class file. */
    public long id;

    /** The number of probes. */
    public int length;

    public ProbeArray(byte[] probed) {
        super(Opcodes.ASM9);
        new ClassReader(probed).accept(this, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return name.equals("$jacocoInit") || name.equals("<clinit>") ? new Arguments() : null;
    }

    private final class Arguments extends MethodVisitor {
        private boolean asking;
        private int number;

        Arguments() {
            super(Opcodes.ASM9);
        }

        @Override
        public void visitFieldInsn(int opcode, String owner, String name, String descriptor) {
            asking = owner.startsWith("java/lang/$JaCoCo");
            runtime = asking ? owner.replace('/', '.') : runtime;
        }

        @Override
        public void visitInsn(int opcode) {
            number = opcode - Opcodes.ICONST_0;
        }

        @Override
        public void visitIntInsn(int opcode, int operand) {
            number = operand;
        }

        @Override
        public void visitLdcInsn(Object value) {
            id = asking && value instanceof Long checksum ? checksum : id;
            number = value instanceof Integer large ? large : 0;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (asking && owner.equals("java/lang/Integer")) {
                length = number;
                asking = false;
            }
        }
    }
}
