package dev.postage.agent.instrument.jacoco;

import dev.postage.agent.instrument.plan.CounterCalls;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.FieldVisitor;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Marks the code that JaCoCo has added to a class, for {@link ProbeFilter}. It also removes JaCoCo's field and methods,
 * which reflection would have to pass over. The probes come from {@code PostageProbes} instead.
 */
public final class ProbeMarker extends ClassVisitor {
    static final String PROBES = "dev/postage/agent/boot/PostageProbes";

    private final Jumps original;
    private final Jumps probed;
    private final long id;

    private ProbeMarker(ClassWriter writer, ClassReader original, ClassReader probed, long id) {
        super(Opcodes.ASM9, writer);
        this.original = new Jumps(original);
        this.probed = new Jumps(probed);
        this.id = id;
    }

    /** Marks JaCoCo's version of a class, whose probes the caller must register under {@code id}. */
    public static byte[] mark(byte[] original, byte[] probed, long id) {
        ClassReader reader = new ClassReader(probed);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new ProbeMarker(writer, new ClassReader(original), reader, id), 0);
        return writer.toByteArray();
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        return name.equals("$jacocoData") ? null : cv.visitField(access, name, descriptor, signature, value);
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        StringBuilder jumps = original.ofMethod.get(name + descriptor);
        return jumps == null
                ? null
                : new Method(
                        cv.visitMethod(access, name, descriptor, signature, thrown),
                        Jumps.changed(jumps, probed.ofMethod.get(name + descriptor)));
    }

    private final class Method extends MethodVisitor {
        private final MethodVisitor writer;
        private final boolean[] changed;
        private int jump;
        private int array = -1;

        Method(MethodVisitor writer, boolean[] changed) {
            super(Opcodes.ASM9, writer);
            this.writer = writer;
            this.changed = changed;
        }

        /** Drops the code with which JaCoCo begins every method, up to where it stores the probe array. */
        @Override
        public void visitCode() {
            writer.visitCode();
            mv = null;
        }

        @Override
        public void visitTryCatchBlock(Label start, Label end, Label handler, String type) {
            writer.visitTryCatchBlock(start, end, handler, type);
        }

        @Override
        public void visitLabel(Label label) {
            writer.visitLabel(label);
        }

        @Override
        public void visitVarInsn(int opcode, int variable) {
            if (variable == array || array < 0) {
                CounterCalls.call(writer, PROBES, "probe", "()V");
            }
            if (array < 0) {
                array = variable;
                mv = writer;
                mv.visitLdcInsn(id);
                CounterCalls.call(mv, PROBES, "of", "(J)[Z");
            }
            mv.visitVarInsn(opcode, variable);
        }

        @Override
        public void visitJumpInsn(int opcode, Label label) {
            if (changed[jump++]) {
                CounterCalls.call(mv, PROBES, "jump", "()V");
            }
            mv.visitJumpInsn(opcode, label);
        }
    }
}
