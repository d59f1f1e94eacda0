package dev.postage.report.read;

import dev.postage.agent.counts.BuildOutput;
import dev.postage.report.code.classes.ClassFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Where a module's build puts its classes, and where it finds the resources of its tests. The folders need not exist.
 *
 * @param main the class folders of the code under test
 * @param tests the class folders of tests, their fixtures and benchmarks
 * @param testResources source folders, not the build's copies of them
 */
public record BuildLayout(List<Path> main, List<Path> tests, List<Path> testResources) {
    private static final List<String> LANGUAGES = List.of("java", "kotlin", "kotlin/jvm", "groovy", "scala");

    /**
     * The layout that Maven or Gradle has reported.
     *
     * @param folders returns the folders for a key: {@code main-classes}, {@code test-classes}, {@code test-resources},
     *     or {@code other-classes} for code that the build neither ships nor runs as tests. Only those are classified
     *     by their names
     */
    public static BuildLayout reported(Function<String, List<Path>> folders) {
        List<Path> main = new ArrayList<>(folders.apply("main-classes"));
        List<Path> tests = new ArrayList<>(folders.apply("test-classes"));
        tests.removeAll(main);
        for (Path folder : folders.apply("other-classes")) {
            if (!main.contains(folder) && !tests.contains(folder)) {
                (isNamedLikeTests(folder) ? tests : main).add(folder);
            }
        }
        return new BuildLayout(List.copyOf(main), List.copyOf(tests), folders.apply("test-resources"));
    }

    /** The default layout, for an agent that was attached by hand, so that there is no build to ask. */
    static BuildLayout conventional(Path module, Path output) {
        List<Path> sourceSets = LANGUAGES.stream()
                .map(output.resolve("classes")::resolve)
                .filter(folder ->
                        Files.isDirectory(folder.resolve("main")) || Files.isDirectory(folder.resolve("test")))
                .flatMap(folder -> Stream.ofNullable(folder.toFile().listFiles())
                        .flatMap(Stream::of)
                        .sorted())
                .map(File::toPath)
                .toList();
        if (sourceSets.isEmpty()) {
            return new BuildLayout(
                    List.of(output.resolve("classes")), List.of(output.resolve("test-classes")), List.of());
        }
        List<Path> tests =
                sourceSets.stream().filter(BuildLayout::isNamedLikeTests).toList();
        return new BuildLayout(
                sourceSets.stream().filter(set -> set.endsWith("main")).toList(),
                tests,
                tests.stream()
                        .map(set -> module.resolve("src/" + set.getFileName() + "/resources"))
                        .toList());
    }

    private static boolean isNamedLikeTests(Path folder) {
        return BuildOutput.isTestSourceSet(String.valueOf(folder.getFileName()));
    }

    /** All class folders, starting with those of the main code. */
    public List<Path> classFolders() {
        return Stream.concat(main.stream(), tests.stream()).toList();
    }

    /** Whether the class with this binary name is test code; empty if both kinds of folder have it, or neither. */
    Optional<Boolean> isTestCode(String className) {
        boolean inTests = !filesOf(className, tests).isEmpty();
        boolean inMain = !filesOf(className, main).isEmpty();
        return inTests == inMain ? Optional.empty() : Optional.of(inTests);
    }

    /** The files that some class folders have for a binary name. */
    static List<Path> filesOf(String className, Collection<Path> folders) {
        // unlike a Path, a File accepts any name
        return folders.stream()
                .map(folder -> new File(folder.toFile(), ClassFile.pathOf(className)))
                .filter(File::isFile)
                .map(File::toPath)
                .toList();
    }
}
