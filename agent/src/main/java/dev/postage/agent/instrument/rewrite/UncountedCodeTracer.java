package dev.postage.agent.instrument.rewrite;

import dev.postage.agent.instrument.plan.InvocationCalls;
import dev.postage.agent.sites.OneTimeMethods;
import java.util.List;
import java.util.Optional;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Makes methods that cannot be counted report that they run, which takes only six bytes. */
public final class UncountedCodeTracer extends ClassVisitor {
    /** The table of a resource bundle, such as the JDK's locale data, which is built once. */
    private static final String BUNDLE_CONTENTS = "getContents()[[Ljava/lang/Object;";

    private final String className;
    private final List<String> methods;

    private UncountedCodeTracer(ClassWriter writer, String className, List<String> methods) {
        super(Opcodes.ASM9, writer);
        this.className = className;
        this.methods = methods;
    }

    /**
     * Returns the new class file; empty if the class is unreadable or has no room even for this.
     *
     * @param methods names with descriptors; empty for the whole class
     */
    public static Optional<byte[]> trace(byte[] classFile, List<String> methods) {
        try {
            ClassReader reader = new ClassReader(classFile);
            ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new UncountedCodeTracer(writer, reader.getClassName(), methods), 0);
            return Optional.of(writer.toByteArray());
        } catch (RuntimeException | Error e) {
            return Optional.empty();
        }
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        MethodVisitor next = cv.visitMethod(access, name, descriptor, signature, thrown);
        boolean once =
                BUNDLE_CONTENTS.equals(name + descriptor) || OneTimeMethods.contains(className, name, descriptor);
        if (once || !(methods.isEmpty() || methods.contains(name + descriptor))) {
            return next;
        }
        return new MethodVisitor(Opcodes.ASM9, next) {
            @Override
            public void visitCode() {
                mv.visitCode();
                InvocationCalls.runsUncounted(mv, className.replace('/', '.') + (methods.isEmpty() ? "" : "." + name));
            }

            @Override
            public void visitMaxs(int stack, int locals) {
                mv.visitMaxs(Math.max(stack, 1), locals);
            }
        };
    }
}
