package dev.postage.agent.library;

import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashSet;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import net.bytebuddy.jar.asm.AnnotationVisitor;
import net.bytebuddy.jar.asm.ClassReader;
import net.bytebuddy.jar.asm.ClassVisitor;
import net.bytebuddy.jar.asm.Opcodes;

/** Collects the descriptors of a type, its superclasses and their annotations, at any depth. Asking a class loader for their files would load classes. */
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
            try (ZipFile jar = new File(classPath[i]).isFile() ? new ZipFile(classPath[i]) : null) {
                ZipEntry entry = jar == null ? null : jar.getEntry(type + ".class");
                if (entry != null || file.isFile()) {
                    try (InputStream in = entry == null ? new FileInputStream(file) : jar.getInputStream(entry)) {
                        ClassReader reader = new ClassReader(in.readAllBytes());
                        reader.accept(this, ClassReader.SKIP_CODE);
                        add(reader.getSuperName());
                        return;
                    }
                }
            } catch (IOException | IllegalArgumentException e) {
                // the JVM can't use this entry either
            }
        }
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        add(descriptor.substring(1, descriptor.length() - 1));
        return null;
    }
}
