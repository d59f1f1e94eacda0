package dev.postage.agent.instrument.jacoco;

import dev.postage.agent.instrument.plan.CounterCalls;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Lets the agent replace a transformer whenever the JDK's {@code TransformerInfo} hands it out. */
public final class TransformerInfoPatch extends ClassVisitor {
    private TransformerInfoPatch(ClassWriter writer) {
        super(Opcodes.ASM9, writer);
    }

    /** Returns the patched class. */
    public static byte[] apply(byte[] classFile) {
        ClassWriter writer = new ClassWriter(0);
        new ClassReader(classFile).accept(new TransformerInfoPatch(writer), 0);
        return writer.toByteArray();
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new MethodVisitor(Opcodes.ASM9, cv.visitMethod(access, name, descriptor, signature, thrown)) {
            @Override
            public void visitInsn(int opcode) {
                if (opcode == Opcodes.ARETURN && name.equals("transformer")) {
                    CounterCalls.call(mv, ProbeMarker.PROBES, "substitute", "(Ljava/lang/Object;)Ljava/lang/Object;");
                }
                mv.visitInsn(opcode);
            }
        };
    }
}
