package dev.postage.report.compare.costtests;

import dev.postage.report.launch.classpath.ClassFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Reads the declarations of the classes on a class path. Class names are internal ones, with slashes. Not thread-safe. */
final class ClassDeclarations {
    private final ClassFiles files;
    private final Map<String, Optional<Type>> types = new HashMap<>();

    /**
     * A class or interface.
     *
     * @param standalone whether it can be instantiated by itself: it is not abstract, local or an inner class
     * @param innerClasses its concrete, non-static member classes
     */
    record Type(
            String name,
            boolean standalone,
            List<String> supertypes,
            List<String> annotations,
            List<Method> methods,
            List<String> innerClasses) {}

    /** An instance method that is not private. */
    record Method(String name, String descriptor, List<String> annotations) {}

    ClassDeclarations(List<Path> classPath) {
        files = new ClassFiles(classPath);
    }

    /** A class followed by its supertypes, as far as they are on the class path. */
    List<Type> hierarchy(String name) {
        return read(name).stream()
                .flatMap(type -> Stream.concat(
                        Stream.of(type), type.supertypes().stream().flatMap(parent -> hierarchy(parent).stream())))
                .toList();
    }

    /**
     * Empty for classes of the JDK and those that are not on the class path.
     *
     * @throws UncheckedIOException if the class file cannot be read
     */
    Optional<Type> read(String name) {
        return name.startsWith("java/") ? Optional.empty() : types.computeIfAbsent(name, this::parse);
    }

    private Optional<Type> parse(String name) {
        try {
            return files.find(name.replace('/', '.')).map(file -> new Declarations(new ClassReader(file)).type());
        } catch (IllegalArgumentException e) {
            throw new UncheckedIOException(new IOException("class " + name + ": " + e.getMessage(), e));
        }
    }

    private static final class Declarations extends ClassVisitor {
        private static final int NO_TEST = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;

        private final ClassReader reader;
        private final List<String> annotations = new ArrayList<>();
        private final List<Method> methods = new ArrayList<>();
        private final List<String> innerClasses = new ArrayList<>();
        private boolean inner;

        Declarations(ClassReader reader) {
            super(Opcodes.ASM9);
            this.reader = reader;
        }

        Type type() {
            reader.accept(this, ClassReader.SKIP_CODE);
            List<String> supertypes = Stream.concat(
                            Stream.ofNullable(reader.getSuperName()), Stream.of(reader.getInterfaces()))
                    .toList();
            boolean concrete = (reader.getAccess() & Opcodes.ACC_ABSTRACT) == 0;
            return new Type(reader.getClassName(), concrete && !inner, supertypes, annotations, methods, innerClasses);
        }

        @Override
        public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
            annotations.add(internalName(descriptor));
            return null;
        }

        @Override
        public void visitInnerClass(String name, String outerName, String innerName, int access) {
            if (name.equals(reader.getClassName())) {
                inner = outerName == null || (access & Opcodes.ACC_STATIC) == 0;
            } else if (reader.getClassName().equals(outerName) && (access & (NO_TEST | Opcodes.ACC_ABSTRACT)) == 0) {
                innerClasses.add(name);
            }
        }

        @Override
        public MethodVisitor visitMethod(
                int access, String name, String descriptor, String signature, String[] exceptions) {
            if ((access & NO_TEST) != 0) {
                return null;
            }
            Method method = new Method(name, descriptor, new ArrayList<>());
            methods.add(method);
            return new MethodVisitor(Opcodes.ASM9) {
                @Override
                public AnnotationVisitor visitAnnotation(String annotation, boolean visible) {
                    method.annotations().add(internalName(annotation));
                    return null;
                }
            };
        }

        private static String internalName(String descriptor) {
            return descriptor.substring(1, descriptor.length() - 1);
        }
    }
}
