package dev.postage.report.code.classes;

import dev.postage.report.runs.MethodKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.ClassNode;

/**
 * A class file with a readable header. Each method reads only as much of the rest as it needs, and keeps nothing.
 * ASM does not validate its input, so a file that is damaged or too new may cause any exception. None of those leaves
 * this class. Thread-safe.
 */
public final class ClassFile {
    public static final String SUFFIX = ".class";

    // the tags of the constant pool
    private static final int UTF8 = 1;
    private static final int CLASS = 7;
    private static final int STRING = 8;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;

    private final byte[] bytes;
    private final String internalName;
    private final List<String> parents;

    /**
     * A call, with the callee as the instruction names it.
     *
     * @param byReference whether the caller only creates a lambda or a method reference for the callee
     */
    public record Call(MethodKey caller, MethodKey callee, boolean byReference) {}

    private ClassFile(byte[] bytes) {
        ClassReader header = new ClassReader(bytes);
        this.bytes = bytes;
        this.internalName = Objects.requireNonNull(header.getClassName());
        // a damaged entry is null, which this list rejects
        List<String> interfaces = List.of(header.getInterfaces());
        this.parents = Stream.concat(Stream.ofNullable(header.getSuperName()), interfaces.stream())
                .toList();
    }

    /** Empty if the bytes, which are not copied, have no readable header. */
    public static Optional<ClassFile> of(byte[] bytes) {
        try {
            return Optional.of(new ClassFile(bytes));
        } catch (RuntimeException _) {
            return Optional.empty();
        }
    }

    /** Where a folder or jar has the class with this binary name, with forward slashes. */
    public static String pathOf(String className) {
        return className.replace('.', '/') + SUFFIX;
    }

    /** The content of the file, which the caller must not change. */
    public byte[] bytes() {
        return bytes;
    }

    /** Its binary name. */
    public String name() {
        return internalName.replace('/', '.');
    }

    /** The internal names of its superclass, which comes first, and of its interfaces. */
    public List<String> parents() {
        return parents;
    }

    /** Whether one of its names or string constants contains a text. */
    public boolean mentions(String text) {
        return new String(bytes, StandardCharsets.UTF_8).contains(text);
    }

    /** A copy with all code, which the caller may change. It has no name and no members if the file is damaged. */
    public ClassNode parse() {
        ClassNode node = new ClassNode();
        return read(reader -> reader.accept(node, ClassReader.SKIP_FRAMES)) ? node : new ClassNode();
    }

    /** A copy without code; empty if the file is damaged. */
    public Optional<ClassNode> parseDeclarations() {
        ClassNode node = new ClassNode();
        return read(reader -> reader.accept(node, ClassReader.SKIP_CODE)) ? Optional.of(node) : Optional.empty();
    }

    /** The calls that some of its methods make, up to any damage. It skips the code of the other methods. */
    public List<Call> callsOf(Predicate<MethodKey> callers) {
        List<Call> calls = new ArrayList<>();
        ClassVisitor visitor = new ClassVisitor(Opcodes.ASM9) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String signature, String[] thrown) {
                MethodKey caller = key(internalName, name, type);
                return callers.test(caller) ? callCollector(caller, calls) : null;
            }
        };
        read(reader -> reader.accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES));
        return calls;
    }

    private static MethodVisitor callCollector(MethodKey caller, List<Call> calls) {
        return new MethodVisitor(Opcodes.ASM9) {
            @Override
            public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
                calls.add(new Call(caller, key(owner, name, descriptor), false));
            }

            @Override
            public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
                for (Object argument : arguments) {
                    if (argument instanceof Handle target) {
                        calls.add(new Call(caller, key(target.getOwner(), target.getName(), target.getDesc()), true));
                    }
                }
            }
        };
    }

    private static MethodKey key(String owner, String name, String descriptor) {
        return new MethodKey(owner.replace('/', '.'), name, descriptor);
    }

    /** The normalised keys of the methods in its constant pool; none if that is damaged. It reads no code. */
    public Set<MethodKey> methodReferences() {
        Set<MethodKey> found = new HashSet<>();
        boolean intact = read(reader -> {
            char[] buffer = new char[reader.getMaxStringLength()];
            for (int item : constants(reader, Set.of(METHOD, INTERFACE_METHOD))) {
                int nameAndType = reader.getItem(reader.readUnsignedShort(item + Short.BYTES));
                found.add(MethodKey.normalised(
                        reader.readClass(item, buffer).replace('/', '.'),
                        reader.readUTF8(nameAndType, buffer),
                        reader.readUTF8(nameAndType + Short.BYTES, buffer)));
            }
        });
        return intact ? found : Set.of();
    }

    /**
     * Passes on the texts of its constant pool, and returns whether that is intact.
     *
     * @param texts gets each name, descriptor and string
     * @param strings gets the string constants of its code and its fields
     */
    public boolean readTexts(Consumer<String> texts, Consumer<String> strings) {
        return read(reader -> {
            for (int item : constants(reader, Set.of(UTF8))) {
                texts.accept(new String(bytes, item + 2, reader.readUnsignedShort(item), StandardCharsets.UTF_8));
            }
            char[] buffer = new char[reader.getMaxStringLength()];
            constants(reader, Set.of(STRING)).forEach(item -> strings.accept(reader.readUTF8(item, buffer)));
        });
    }

    /** The binary names of the classes in its constant pool, which include those whose constants javac has inlined. */
    public List<String> classesNamed() {
        List<String> names = new ArrayList<>();
        read(reader -> {
            char[] buffer = new char[reader.getMaxStringLength()];
            for (int item : constants(reader, Set.of(CLASS))) {
                names.add(reader.readUTF8(item, buffer).replace('/', '.'));
            }
        });
        return names;
    }

    /** The offset after the tag of each constant that has one of these tags. */
    private static List<Integer> constants(ClassReader reader, Set<Integer> tags) {
        List<Integer> offsets = new ArrayList<>();
        for (int index = 1; index < reader.getItemCount(); index++) {
            // 0 for the second slot of a long or a double
            int item = reader.getItem(index);
            if (item != 0 && tags.contains(reader.readByte(item - 1))) {
                offsets.add(item);
            }
        }
        return offsets;
    }

    /** Returns whether the reading came to its end. No reader is kept, because its tables are large. */
    boolean read(Consumer<ClassReader> reading) {
        try {
            reading.accept(new ClassReader(bytes));
            return true;
        } catch (RuntimeException _) {
            return false;
        }
    }
}
