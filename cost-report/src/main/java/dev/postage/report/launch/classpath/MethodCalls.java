package dev.postage.report.launch.classpath;

import dev.postage.report.runs.MethodKey;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Lists the calls in a class file. Creating a lambda or a method reference counts as calling it. */
public final class MethodCalls {

    private MethodCalls() {}

    /**
     * Passes each call to {@code calls}, as its caller and the method that it names.
     *
     * @param callers selects the methods to read
     * @throws RuntimeException of any kind if the class file is damaged, because ASM does not validate its input
     */
    public static void forEach(ClassReader type, Predicate<MethodKey> callers, BiConsumer<MethodKey, MethodKey> calls) {
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                MethodKey caller = key(type.getClassName(), name, descriptor);
                return callers.test(caller) ? new Callees(callee -> calls.accept(caller, callee)) : null;
            }
        };
        type.accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES);
    }

    private static MethodKey key(String internalName, String name, String descriptor) {
        return new MethodKey(internalName.replace('/', '.'), name, descriptor);
    }

    private static final class Callees extends MethodVisitor {
        private final Consumer<MethodKey> found;

        Callees(Consumer<MethodKey> found) {
            super(Opcodes.ASM9);
            this.found = found;
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            found.accept(key(owner, name, descriptor));
        }

        @Override
        public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
            for (Object argument : arguments) {
                if (argument instanceof Handle target) {
                    found.accept(key(target.getOwner(), target.getName(), target.getDesc()));
                }
            }
        }
    }
}
