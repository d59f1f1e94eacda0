package dev.postage.agent.instrument.ahead;

import java.io.File;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.Label;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Two static fields that connect the {@linkplain SwitchedClass classes instrumented ahead of time} with the agent. They are added to
 * a class of the JDK, because one more class would shift the identity hash codes of all objects that the JVM creates at startup.
 */
public final class CountingSwitch extends ClassVisitor {
    /** The internal name of the class that gets the fields. */
    private static final String OWNER = "jdk/internal/misc/VM";

    /** A {@code boolean} that selects the instrumented code. Once set it must stay so, because the JIT compiler relies on it. */
    public static final String ON = "postageCounting";

    /** A {@code String} of the form {@code java.base=JAR:FOLDER}, which must be the JVM's first patch; null without such a jar. */
    public static final String PATCH = "postagePatch";

    /** The stack slots that {@link #takeJar} needs. */
    static final int STACK = 5;

    private static final String PROPERTY = "jdk.module.patch.0";
    private static final String SYSTEM = "java/lang/System";

    private static final String STRING = "Ljava/lang/String;";

    private CountingSwitch(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    /** Adds the fields if the class is {@link #OWNER}, and returns any other class file unchanged. */
    public static byte[] addTo(String className, byte[] classFile) {
        if (!className.equals(OWNER)) {
            return classFile;
        }
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        reader.accept(new CountingSwitch(writer), 0);
        return writer.toByteArray();
    }

    @Override
    public void visitEnd() {
        int access = Opcodes.ACC_PUBLIC | Opcodes.ACC_STATIC;
        cv.visitField(access, ON, "Z", null, null)
                .visitAnnotation("Ljdk/internal/vm/annotation/Stable;", true)
                .visitEnd();
        cv.visitField(access, PATCH, STRING, null, null).visitEnd();
        cv.visitEnd();
    }

    /** Stack: unchanged. */
    static void jumpIfOn(MethodVisitor mv, Label target) {
        mv.visitFieldInsn(Opcodes.GETSTATIC, OWNER, ON, "Z"); // on
        mv.visitJumpInsn(Opcodes.IFNE, target); // (empty)
    }

    /** Whether this is the method that reads the values of {@code --patch-module} from the system properties. */
    static boolean readsPatches(String className, String name) {
        return className.equals("jdk/internal/module/ModuleBootstrap") && name.equals("initModulePatcher");
    }

    /**
     * Stack: unchanged. Saves the first patch in {@link #PATCH} and removes the jar from it. The JVM still loads classes from the jar, but
     * the module system works exactly as without it, and a program that reads the JDK's class files as resources gets the originals.
     */
    static void takeJar(MethodVisitor mv) {
        mv.visitLdcInsn(PROPERTY); // key
        mv.visitLdcInsn("java.base="); // key, module
        mv.visitLdcInsn(PROPERTY); // key, module, key
        mv.visitMethodInsn(
                Opcodes.INVOKESTATIC, SYSTEM, "getProperty", "(" + STRING + ")" + STRING, false); // key, module, patch
        mv.visitInsn(Opcodes.DUP); // key, module, patch, patch
        mv.visitFieldInsn(Opcodes.PUTSTATIC, OWNER, PATCH, STRING); // key, module, patch
        mv.visitInsn(Opcodes.DUP); // key, module, patch, patch
        mv.visitIntInsn(Opcodes.BIPUSH, File.pathSeparatorChar); // key, module, patch, patch, separator
        callString(mv, "indexOf", "(I)I"); // key, module, patch, index
        mv.visitInsn(Opcodes.ICONST_1); // key, module, patch, index, 1
        mv.visitInsn(Opcodes.IADD); // key, module, patch, index
        callString(mv, "substring", "(I)" + STRING); // key, module, folder
        callString(mv, "concat", "(" + STRING + ")" + STRING); // key, value
        mv.visitMethodInsn(
                Opcodes.INVOKESTATIC, SYSTEM, "setProperty", "(" + STRING + STRING + ")" + STRING, false); // patch
        mv.visitInsn(Opcodes.POP); // (empty)
    }

    private static void callString(MethodVisitor mv, String name, String descriptor) {
        mv.visitMethodInsn(Opcodes.INVOKEVIRTUAL, "java/lang/String", name, descriptor, false);
    }
}
