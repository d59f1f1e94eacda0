package dev.postage.report.cost.code.classes;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.tree.ClassNode;

/** A readable class file of the project. */
public final class CompiledClass {
    private final byte[] bytes;
    private final List<MethodCode> methods;

    private CompiledClass(byte[] bytes, List<MethodCode> methods) {
        this.bytes = bytes;
        this.methods = methods;
    }

    /** Empty if the bytes, which are not copied, are no readable class. */
    public static Optional<CompiledClass> of(byte[] bytes, boolean ofTests) {
        List<MethodCode> methods = ClassDigester.digest(bytes, ofTests);
        return methods.isEmpty() ? Optional.empty() : Optional.of(new CompiledClass(bytes, methods));
    }

    /** The binary name of the class in a file; empty if it is not a readable class. */
    public static Optional<String> nameIn(byte[] bytes) {
        try {
            return Optional.of(new ClassReader(bytes).getClassName().replace('/', '.'));
        } catch (RuntimeException unreadable) {
            return Optional.empty();
        }
    }

    /** The top-level class that a class is nested in, or else that class. The name may be binary or internal. */
    public static String topLevel(String className) {
        int nested = className.indexOf('$', className.lastIndexOf('.') + 2);
        return nested < 0 ? className : className.substring(0, nested);
    }

    /** Its binary name. */
    public String name() {
        return methods.get(0).key().className();
    }

    /** Whether it is compiled from the project's tests. */
    public boolean ofTests() {
        return methods.get(0).ofTests();
    }

    /** Whether the file has exactly this content. */
    public boolean hasContent(byte[] content) {
        return Arrays.equals(bytes, content);
    }

    /** The name of its source file, without folders; empty if the compiler left it out. */
    public String sourceFile() {
        return methods.get(0).sourceFile();
    }

    /** Javac inlines only constants, and names their class. Other compilers inline code too, and may leave no trace. */
    public Predicate<CompiledClass> mayBeInlinedIn() {
        boolean hasConstants = parse().fields.stream().anyMatch(field -> field.value != null);
        return user -> user.sourceFile().endsWith(".java")
                ? hasConstants && new String(user.bytes, StandardCharsets.UTF_8).contains(name().replace('.', '/'))
                : hasConstants || !sourceFile().endsWith(".java");
    }

    /** The content of the file, which the caller must not change. */
    public byte[] bytes() {
        return bytes;
    }

    /** In the order of the file, followed by its {@link MethodCode#DECLARATION}. */
    public List<MethodCode> methods() {
        return methods;
    }

    /** The binary names of its superclass and its interfaces. */
    public Stream<String> parents() {
        ClassReader reader = new ClassReader(bytes);
        return Stream.concat(Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                .map(name -> name.replace('/', '.'));
    }

    /** A copy that the caller may change. */
    public ClassNode parse() {
        ClassNode node = new ClassNode();
        new ClassReader(bytes).accept(node, ClassReader.SKIP_FRAMES);
        return node;
    }

    /** The class that an edited copy describes; this one if it cannot be written, as with a name that has become too long. */
    public CompiledClass replacedBy(ClassNode edited) {
        try {
            ClassWriter writer = new ClassWriter(0);
            edited.accept(writer);
            return of(writer.toByteArray(), ofTests()).orElse(this);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            return this;
        }
    }

    /** Whether one of its names or string constants contains a text. */
    public boolean mentions(String text) {
        return new String(bytes(), StandardCharsets.UTF_8).contains(text);
    }
}
