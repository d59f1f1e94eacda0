package dev.postage.agent.library;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/**
 * Collects the descriptors of a type, its superclasses and their annotations, at any depth. It only reads the folders of the class
 * path: asking a class loader or opening a jar can load classes, and those would stay uninstrumented during a transformation.
 */
final class ImpliedAnnotations extends ClassVisitor {
    final Set<String> found = new HashSet<>();
    private final String[] classPath;

    ImpliedAnnotations(File first, String type) {
        super(Opcodes.ASM9);
        classPath = (first + File.pathSeparator + System.getProperty("java.class.path")).split(File.pathSeparator, -1);
        add(type);
    }

    private void add(String type) {
        boolean worthReading = found.add("L" + type + ";") && !type.startsWith("java/");
        for (int i = 0; worthReading && i < classPath.length; i++) {
            File file = new File(classPath[i], type + ".class");
            if (file.isFile() && read(file)) {
                return;
            }
        }
    }

    private boolean read(File file) {
        try (InputStream in = new FileInputStream(file)) {
            ClassReader reader = new ClassReader(in.readAllBytes());
            reader.accept(this, ClassReader.SKIP_CODE);
            add(reader.getSuperName());
            return true;
        } catch (IOException | IllegalArgumentException e) {
            // the JVM can't use this file either
            return false;
        }
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        add(descriptor.substring(1, descriptor.length() - 1));
        return null;
    }
}
