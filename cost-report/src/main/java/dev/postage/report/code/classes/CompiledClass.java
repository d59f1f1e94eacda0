package dev.postage.report.code.classes;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/** A readable class file of the project, with the digests of its methods. */
public final class CompiledClass {
    private final ClassFile file;
    private final List<MethodCode> methods;

    private CompiledClass(ClassFile file, List<MethodCode> methods) {
        this.file = file;
        this.methods = methods;
    }

    /** Empty if the bytes, which are not copied, are no readable class. */
    public static Optional<CompiledClass> of(byte[] bytes, boolean ofTests) {
        List<MethodCode> methods = ClassDigester.digest(bytes, ofTests);
        return methods.isEmpty() ? Optional.empty() : ClassFile.of(bytes).map(file -> new CompiledClass(file, methods));
    }

    /** The top-level class that a class is nested in, or else that class. The name may be binary or internal. */
    public static String topLevel(String className) {
        int nested = className.indexOf('$', className.lastIndexOf('.') + 2);
        return nested < 0 ? className : className.substring(0, nested);
    }

    /** Its binary name. */
    public String name() {
        return methods.getFirst().key().className();
    }

    /** Whether it is compiled from the project's tests. */
    public boolean ofTests() {
        return methods.getFirst().ofTests();
    }

    /** The name of its source file, without folders; empty if the compiler left it out. */
    public String sourceFile() {
        return methods.getFirst().sourceFile();
    }

    /** Javac inlines only constants, and names their class. Other compilers inline code too, and may leave no trace. */
    public Predicate<CompiledClass> mayBeInlinedIn() {
        boolean hasConstants = parse().fields.stream().anyMatch(field -> field.value != null);
        return user -> user.sourceFile().endsWith(".java")
                ? hasConstants && user.mentions(name().replace('.', '/'))
                : hasConstants || !sourceFile().endsWith(".java");
    }

    /** The content of the file, which the caller must not change. */
    public byte[] bytes() {
        return file.bytes();
    }

    public ClassFile file() {
        return file;
    }

    /** In the order of the file, followed by its {@link MethodCode#DECLARATION}. */
    public List<MethodCode> methods() {
        return methods;
    }

    /** The binary names of its superclass and its interfaces. */
    public Stream<String> parents() {
        return file.parents().stream().map(name -> name.replace('/', '.'));
    }

    /** A copy that the caller may change. */
    public ClassNode parse() {
        return file.parse();
    }

    /** The class that an edited copy describes; this one if it cannot be written, as with a name that has become too long. */
    public CompiledClass replacedBy(ClassNode edited) {
        try {
            ClassWriter writer = new ClassWriter(0);
            edited.accept(writer);
            return of(writer.toByteArray(), ofTests()).orElse(this);
        } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
            return this;
        }
    }

    /** Whether one of its names or string constants contains a text. */
    public boolean mentions(String text) {
        return file.mentions(text);
    }
}
