package dev.postage.report.compare.costtests;

import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.files.libraries.Jar;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the tests with {@code @MessageCost} in a module's class files, following JUnit's rules, without loading them. */
final class CostTestFinder {
    private static final String MESSAGE_COST = "dev/postage/junit/MessageCost";
    private static final String NESTED = "org/junit/jupiter/api/Nested";
    private static final String CLASS = ".class";

    private final ClassDeclarations classes;

    private CostTestFinder(ClassDeclarations classes) {
        this.classes = classes;
    }

    /** All of them, including inherited and nested tests and those with a composed annotation. */
    static List<CostTest> in(BuiltModule module) throws IOException {
        List<CostTest> tests = new ArrayList<>();
        ClassDeclarations classes =
                new ClassDeclarations(module.classPath().stream().map(Jar::file).toList());
        for (Path folder : module.testClasses()) {
            for (Path file : FileTree.files(folder, "*" + CLASS)) {
                String path = folder.relativize(file).toString().replace(File.separatorChar, '/');
                classes.read(path.substring(0, path.length() - CLASS.length()))
                        .filter(ClassDeclarations.Type::standalone)
                        .ifPresent(type -> new CostTestFinder(classes).collect(List.of(type.name()), tests));
            }
        }
        return tests.stream().distinct().toList();
    }

    /** @param nesting a top-level class, followed by the nested classes that lead to the one to search */
    private void collect(List<String> nesting, List<CostTest> tests) {
        List<ClassDeclarations.Type> hierarchy = classes.hierarchy(nesting.get(nesting.size() - 1));
        List<ClassDeclarations.Method> methods =
                hierarchy.stream().flatMap(type -> type.methods().stream()).toList();
        Set<String> signatures = new HashSet<>();
        for (ClassDeclarations.Method method : methods) {
            // an overriding method hides the annotations of the inherited one
            if (signatures.add(method.name() + method.descriptor()) && has(method.annotations(), MESSAGE_COST)) {
                tests.add(new CostTest(
                        nesting.stream().map(name -> name.replace('/', '.')).toList(),
                        method.name(),
                        methods.stream().map(ClassDeclarations.Method::name).toList()));
            }
        }
        hierarchy.stream()
                .flatMap(type -> type.innerClasses().stream())
                .filter(inner -> !nesting.contains(inner))
                .filter(inner -> classes.hierarchy(inner).stream().anyMatch(type -> has(type.annotations(), NESTED)))
                .forEach(inner -> {
                    List<String> deeper = new ArrayList<>(nesting);
                    deeper.add(inner);
                    collect(deeper, tests);
                });
    }

    private boolean has(List<String> annotations, String wanted) {
        return has(annotations, wanted, new HashSet<>());
    }

    private boolean has(List<String> annotations, String wanted, Set<String> visited) {
        return annotations.contains(wanted)
                || annotations.stream()
                        .filter(visited::add)
                        .flatMap(annotation -> classes.read(annotation).stream())
                        .anyMatch(type -> has(type.annotations(), wanted, visited));
    }
}
