package dev.postage.report.code.classes;

import dev.postage.agent.library.InlinedLines;
import dev.postage.report.runs.MethodKey;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Digests what the JIT sees of the methods that ran: their code without line numbers, and the fields of their classes. */
public final class ExecutedCodeDigest extends ClassVisitor {
    private final String className;
    private final Set<MethodKey> executed;
    private final SortedSet<String> fields = new TreeSet<>();
    private final SortedMap<MethodKey, MethodDigester> methods = new TreeMap<>();

    private ExecutedCodeDigest(String className, Set<MethodKey> executed) {
        super(Opcodes.ASM9);
        this.className = className;
        this.executed = executed;
    }

    /** Digests the methods, given the sorted classes that declare them. The JDK's classes may be missing. */
    public static Digest of(Set<MethodKey> executed, List<ClassFile> classes) {
        Digest digest = new Digest();
        for (ClassFile file : classes) {
            ExecutedCodeDigest visitor = new ExecutedCodeDigest(file.name(), executed);
            file.read(reader -> reader.accept(visitor, ClassReader.SKIP_DEBUG | ClassReader.SKIP_FRAMES));
            visitor.fields.forEach(digest::name);
            InlinedLines noLines = new InlinedLines("", "", "");
            visitor.methods
                    .values()
                    .forEach(method -> digest.text(method.result(noLines, false).digest()));
        }
        return digest;
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        fields.add(name + " " + descriptor + " " + access);
        return null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        MethodKey key = MethodKey.normalised(className, name, descriptor);
        return executed.contains(key) ? methods.computeIfAbsent(key, _ -> new MethodDigester(key, access)) : null;
    }
}
