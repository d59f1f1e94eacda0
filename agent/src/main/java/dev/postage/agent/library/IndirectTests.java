package dev.postage.agent.library;

import java.io.File;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.ClassWriter;
import net.bytebuddy.jar.asm.MethodVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Finds the methods that a composed annotation or a superclass makes tests. Thread-safe. */
public final class IndirectTests {
    private final HashMap<String, Set<String>> implied = new HashMap<>();

    /** Gives them an annotation that reflection doesn't see. The class cache is keyed by the result, and so follows those other classes. */
    public synchronized byte[] mark(byte[] classFile, File location) {
        ClassReader reader = new ClassReader(classFile);
        ClassWriter writer = new ClassWriter(reader, 0);
        Set<String> inherited = impliedBy(reader.getSuperName(), location);
        var marker = new ClassVisitor(Opcodes.ASM9, writer) {
            boolean marked;

            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                Set<String> direct = new HashSet<>();
                Set<String> all = new HashSet<>();
                return new MethodVisitor(Opcodes.ASM9, cv.visitMethod(access, name, type, generic, thrown)) {
                    @Override
                    public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                        direct.add(annotation);
                        all.addAll(impliedBy(annotation.substring(1, annotation.length() - 1), location));
                        return mv.visitAnnotation(annotation, visible);
                    }

                    @Override
                    public void visitCode() {
                        if (!all.contains(JUnit.FACTORY)
                                && !Libraries.isTest(Set.of(), direct, access, name, type)
                                && Libraries.isTest(inherited, all, access, name, type)) {
                            mv.visitAnnotation(JUnit.TESTABLE, false).visitEnd();
                            marked = true;
                        }
                        mv.visitCode();
                    }
                };
            }
        };
        reader.accept(marker, 0);
        return marker.marked ? writer.toByteArray() : classFile;
    }

    private Set<String> impliedBy(String type, File location) {
        if (!implied.containsKey(type)) {
            implied.put(type, new ImpliedAnnotations(location, type).found);
        }
        return implied.get(type);
    }
}
