package dev.postage.report.compare.costtests;

import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.files.libraries.Jar;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InnerClassNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Finds the tests with {@code @MessageCost} in a module's class files, following JUnit's rules, without loading them.
 * Class names are internal ones, with slashes.
 */
final class CostTestFinder {

    private static final String MESSAGE_COST = "dev/postage/junit/MessageCost";
    private static final String NESTED = "org/junit/jupiter/api/Nested";
    private static final String CLASS = ".class";
    private static final int NO_TEST = Opcodes.ACC_PRIVATE | Opcodes.ACC_STATIC | Opcodes.ACC_SYNTHETIC;

    private final ClassFiles files;
    private final Map<String, Optional<ClassNode>> types = new HashMap<>();
    private final Set<CostTest> tests = new LinkedHashSet<>();

    private CostTestFinder(List<Jar> classPath) {
        files = new ClassFiles(classPath.stream().map(Jar::file).toList());
    }

    /**
     * All of them, including inherited and nested tests and those with a composed annotation.
     *
     * @throws UncheckedIOException if a class file cannot be read
     */
    static List<CostTest> in(BuiltModule module) throws IOException {
        CostTestFinder finder = new CostTestFinder(module.classPaths().tests());
        for (Path folder : module.classPaths().testClasses()) {
            for (Path file : FileTree.files(folder, "*" + CLASS)) {
                String path = FileTree.withSlashes(folder.relativize(file));
                finder.read(path.substring(0, path.length() - CLASS.length()))
                        .filter(CostTestFinder::isStandalone)
                        .ifPresent(type -> finder.collect(List.of(type.name)));
            }
        }
        return List.copyOf(finder.tests);
    }

    /** Whether a class can be instantiated by itself: it is not abstract, local or an inner class. */
    private static boolean isStandalone(ClassNode type) {
        for (InnerClassNode entry : type.innerClasses) {
            if (entry.name.equals(type.name) && (entry.outerName == null || (entry.access & Opcodes.ACC_STATIC) == 0)) {
                return false;
            }
        }
        return (type.access & Opcodes.ACC_ABSTRACT) == 0;
    }

    /** @param nesting a top-level class, followed by the nested classes that lead to the one to search */
    private void collect(List<String> nesting) {
        List<ClassNode> hierarchy = hierarchy(nesting.getLast());
        List<MethodNode> methods = hierarchy.stream()
                .flatMap(type -> type.methods.stream())
                .filter(method -> (method.access & NO_TEST) == 0)
                .toList();
        Set<String> signatures = new HashSet<>();
        for (MethodNode method : methods) {
            List<String> annotations = names(method.visibleAnnotations, method.invisibleAnnotations);
            // an overriding method hides the annotations of the inherited one
            if (signatures.add(method.name + method.desc) && has(annotations, MESSAGE_COST, new HashSet<>())) {
                tests.add(new CostTest(
                        nesting.stream().map(name -> name.replace('/', '.')).toList(),
                        method.name,
                        methods.stream().map(sibling -> sibling.name).toList()));
            }
        }
        for (ClassNode type : hierarchy) {
            for (InnerClassNode inner : type.innerClasses) {
                if (type.name.equals(inner.outerName) && !nesting.contains(inner.name) && isNested(inner)) {
                    collect(Stream.concat(nesting.stream(), Stream.of(inner.name))
                            .toList());
                }
            }
        }
    }

    /** Whether JUnit runs a member class together with the class around it. */
    private boolean isNested(InnerClassNode member) {
        return (member.access & (NO_TEST | Opcodes.ACC_ABSTRACT)) == 0
                && hierarchy(member.name).stream().anyMatch(type -> has(annotationsOf(type), NESTED, new HashSet<>()));
    }

    private boolean has(List<String> annotations, String wanted, Set<String> visited) {
        return annotations.contains(wanted)
                || annotations.stream()
                        .filter(visited::add)
                        .flatMap(annotation -> read(annotation).stream())
                        .anyMatch(type -> has(annotationsOf(type), wanted, visited));
    }

    private static List<String> annotationsOf(ClassNode type) {
        return names(type.visibleAnnotations, type.invisibleAnnotations);
    }

    /** ASM has null for a list without annotations. */
    private static List<String> names(List<AnnotationNode> visible, List<AnnotationNode> invisible) {
        return Stream.concat(Stream.ofNullable(visible), Stream.ofNullable(invisible))
                .flatMap(List::stream)
                .map(annotation -> Type.getType(annotation.desc).getInternalName())
                .toList();
    }

    /** A class followed by its supertypes, as far as they are on the class path. */
    private List<ClassNode> hierarchy(String name) {
        List<ClassNode> hierarchy = new ArrayList<>();
        read(name).ifPresent(type -> {
            hierarchy.add(type);
            Stream.concat(Stream.ofNullable(type.superName), type.interfaces.stream())
                    .forEach(parent -> hierarchy.addAll(hierarchy(parent)));
        });
        return hierarchy;
    }

    /** Empty for classes of the JDK and those that are not on the class path. */
    private Optional<ClassNode> read(String name) {
        return name.startsWith("java/") ? Optional.empty() : types.computeIfAbsent(name, this::parse);
    }

    private Optional<ClassNode> parse(String name) {
        try {
            return files.find(name.replace('/', '.')).map(file -> {
                ClassNode type = new ClassNode();
                new ClassReader(file).accept(type, ClassReader.SKIP_CODE);
                return type;
            });
        } catch (IllegalArgumentException e) {
            throw new UncheckedIOException(new IOException("class " + name + ": " + e.getMessage(), e));
        }
    }
}
