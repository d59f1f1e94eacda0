package dev.postage.report.code.classes;

import dev.postage.agent.library.InlinedLines;
import dev.postage.agent.library.LambdaOwners;
import dev.postage.report.runs.MethodKey;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.FieldVisitor;
import org.objectweb.asm.Label;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Digests the methods and the declaration of a class file. */
final class ClassDigester extends ClassVisitor {
    private final Digest declaration = new Digest();
    private final List<Digest> fields = new ArrayList<>();
    private final List<MethodDigester> methods = new ArrayList<>();
    private final Optional<LambdaOwners> owners;
    private String className = "";
    private InlinedLines source = new InlinedLines("", "", "");

    private ClassDigester(byte[] classFile) {
        super(Opcodes.ASM9);
        boolean fromAspectJ = LambdaOwners.isAspectJBody(new String(classFile, StandardCharsets.ISO_8859_1));
        owners = fromAspectJ ? Optional.of(new LambdaOwners(classFile)) : Optional.empty();
    }

    /**
     * The methods of a class, and its {@link MethodCode#DECLARATION}. Empty if the file is not a readable class, which then
     * cannot have run either.
     */
    static List<MethodCode> digest(byte[] classFile, boolean ofTests) {
        ClassDigester digester;
        try {
            digester = new ClassDigester(classFile);
            new ClassReader(classFile).accept(digester, ClassReader.SKIP_FRAMES);
        } catch (RuntimeException _) {
            return List.of();
        }
        return digester.result(ofTests);
    }

    private List<MethodCode> result(boolean ofTests) {
        List<MethodCode> all = new ArrayList<>();
        methods.forEach(method -> all.add(method.result(source, ofTests)));
        // moving a field is not a change
        new TreeSet<>(fields.stream().map(Digest::hex).toList()).forEach(declaration::text);
        MethodKey key = new MethodKey(className, MethodCode.DECLARATION, "");
        all.add(MethodCode.withoutCode(key, new MethodCode.Source(source.ownFile(), ofTests), declaration));
        return all;
    }

    @Override
    public void visit(int version, int access, String name, String signature, String superName, String[] interfaces) {
        className = name.replace('/', '.');
        declaration.name(String.valueOf(superName)).name(String.join(" ", interfaces));
    }

    @Override
    public void visitSource(String file, String debug) {
        source = new InlinedLines(className.replace('.', '/'), file == null ? "" : file, debug == null ? "" : debug);
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        return AnnotationDigest.of(declaration, descriptor, visible);
    }

    @Override
    public FieldVisitor visitField(int access, String name, String descriptor, String signature, Object value) {
        if ((access & Opcodes.ACC_STATIC) != 0) {
            // whatever matters about it shows in the static initialiser, or where the compiler has inlined it
            return null;
        }
        Digest field = new Digest().name(name).name(descriptor).add(access & Opcodes.ACC_TRANSIENT);
        fields.add(field);
        return new FieldVisitor(Opcodes.ASM9) {
            @Override
            public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                return AnnotationDigest.of(field, annotation, visible);
            }
        };
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        MethodDigester method =
                new MethodDigester(new MethodKey(className, name.intern(), descriptor.intern()), access);
        methods.add(method);
        boolean glue = GeneratedMethods.isAspectGlue(className, name);
        if (glue || owners.isEmpty()) {
            return glue ? null : method;
        }
        return new MethodVisitor(Opcodes.ASM9, method) {
            @Override
            public void visitLineNumber(int line, Label start) {
                super.visitLineNumber(owners.get().line(name + "." + descriptor, line), start);
            }
        };
    }
}
