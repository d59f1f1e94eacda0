package dev.postage.agent.instrument.classfile;

import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Reduces a class file to what {@code Probe.inspect} may rely on, which is much quicker to read. */
public final class ClassOutliner extends ClassVisitor {
    private final ClassWriter outline = new ClassWriter(0);

    private ClassOutliner() {
        super(Opcodes.ASM9);
    }

    /** Returns a class file with the name and the supertypes of this one, and its static and native methods without code. */
    public static byte[] outline(byte[] classFile) {
        ClassOutliner outliner = new ClassOutliner();
        new ClassReader(classFile).accept(outliner, ClassReader.SKIP_CODE);
        return outliner.outline.toByteArray();
    }

    @Override
    public void visit(int version, int access, String name, String signature, String superName, String[] interfaces) {
        outline.visit(version, access, name, null, superName, interfaces);
    }

    @Override
    public MethodVisitor visitMethod(
            int access, String name, String descriptor, String signature, String[] exceptions) {
        if ((access & (Opcodes.ACC_STATIC | Opcodes.ACC_NATIVE)) != 0) {
            outline.visitMethod(access, name, descriptor, null, null).visitEnd();
        }
        return null;
    }
}
