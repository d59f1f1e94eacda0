package dev.postage.report.launch.classpath;

import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The methods that a class file declares.
 *
 * @param parent the binary name of its superclass
 * @param methods in the order of the file
 */
public record DeclaredMethods(String parent, List<MethodKey> methods) {
    /** Empty if the class file is damaged or newer than ASM. */
    public static Optional<DeclaredMethods> in(byte[] classFile) {
        try {
            return Optional.of(in(new ClassReader(classFile)));
        } catch (RuntimeException e) {
            // ASM does not validate its input, so damage may cause any exception
            return Optional.empty();
        }
    }

    private static DeclaredMethods in(ClassReader reader) {
        List<MethodKey> methods = new ArrayList<>();
        ClassVisitor collector = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(
                    int access, String name, String descriptor, String signature, String[] exceptions) {
                methods.add(new MethodKey(reader.getClassName().replace('/', '.'), name, descriptor));
                return null;
            }
        };
        reader.accept(collector, ClassReader.SKIP_CODE);
        return new DeclaredMethods(reader.getSuperName().replace('/', '.'), List.copyOf(methods));
    }

    /** The overloads of a name. */
    public List<MethodKey> called(String name) {
        return methods.stream().filter(method -> method.name().equals(name)).toList();
    }
}
