package dev.postage.report.code.classpath;

import dev.postage.report.code.classes.ClassFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The classes that the modules of a Maven or Gradle build have compiled. They identify a module's code wherever it ends up: in a
 * local repository, a folder of copied jars, or a fat jar. Not thread-safe.
 */
public final class Project {
    private static final String POM = "pom.xml";
    private static final List<String> GRADLE_SETTINGS = List.of("settings.gradle", "settings.gradle.kts");
    private static final List<String> BUILD_FILES = List.of(POM, "build.gradle", "build.gradle.kts");
    private static final Set<String> GENERATED = Set.of("target", "build", "node_modules");

    /** How far below the root of a build its modules are looked for. */
    private static final int MODULE_DEPTH = 4;

    /** For each package that was asked for, the folders that hold it. Most packages of libraries have none. */
    private final Map<String, List<Path>> packageFolders = new HashMap<>();

    /** @param places absolute paths of files and folders in the build, or beside its class folders if it has no build file */
    Project(List<Path> places) {
        Stream<Path> modules = places.stream()
                .flatMap(place -> root(place).stream())
                .distinct()
                .flatMap(root -> modules(root, MODULE_DEPTH));
        Stream<Path> around = places.stream().flatMap(Project::aroundOutput);
        packageFolders.put(
                "",
                Stream.concat(modules, around)
                        .distinct()
                        .flatMap(Project::classFolders)
                        .toList());
    }

    /** Whether one of the modules has compiled a class with this binary name. */
    boolean hasCompiled(String className) {
        return !classFiles(className).isEmpty();
    }

    /** The files that the modules have compiled for this binary name. */
    List<Path> classFiles(String className) {
        String name = className.substring(className.lastIndexOf('.') + 1) + ClassFile.SUFFIX;
        return foldersOf(Prefixes.packageOf(className)).stream()
                .flatMap(folder -> existing(folder, name).stream())
                .toList();
    }

    private List<Path> foldersOf(String packageName) {
        if (!packageFolders.containsKey(packageName)) {
            String last = packageName.substring(packageName.lastIndexOf('.') + 1);
            List<Path> folders = foldersOf(Prefixes.packageOf(packageName)).stream()
                    .flatMap(parent -> existing(parent, last).stream())
                    .toList();
            packageFolders.put(packageName, folders);
        }
        return packageFolders.get(packageName);
    }

    private static Optional<Path> existing(Path folder, String name) {
        try {
            return Optional.of(folder.resolve(name)).filter(Files::exists);
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    /** The top folder of the build that a path is in. */
    public static Optional<Path> root(Path place) {
        return ancestors(place)
                .filter(folder -> hasAny(folder, BUILD_FILES) || hasAny(folder, GRADLE_SETTINGS))
                .findFirst()
                .map(Project::rootOfModule);
    }

    private static Path rootOfModule(Path module) {
        if (Files.exists(module.resolve(POM))) {
            return ancestors(module).reduce(module, (root, above) -> aggregates(above, root) ? above : root);
        }
        return ancestors(module)
                .filter(folder -> hasAny(folder, GRADLE_SETTINGS))
                .findFirst()
                .orElse(module);
    }

    private static boolean aggregates(Path folder, Path module) {
        String path = folder.relativize(module).toString().replace('\\', '/');
        try {
            String pom = Files.readString(folder.resolve(POM), StandardCharsets.ISO_8859_1);
            // Maven 4 discovers the subprojects of a POM that lists none
            boolean discovers = folder.equals(module.getParent())
                    && pom.matches(
                            "(?s)(?!.*<(module>|subproject>|modelVersion>\\s*4\\.0\\.0)).*<packaging>\\s*pom\\s*<.*");
            return discovers
                    || Pattern.compile("<(module|subproject)>\\s*(\\./)?" + Pattern.quote(path) + "[/\\s<]")
                            .matcher(pom)
                            .find();
        } catch (IOException _) {
            return false;
        }
    }

    private static Stream<Path> modules(Path folder, int depth) {
        Stream<Path> below = depth == 0
                ? Stream.empty()
                : Folders.children(folder).stream()
                        .filter(child -> !isGenerated(child)
                                && !child.endsWith("src")
                                && !Folders.name(child).startsWith("."))
                        .filter(Files::isDirectory)
                        .flatMap(child -> modules(child, depth - 1));
        return Stream.concat(Stream.of(folder), below);
    }

    /** Whether a folder has the name of one that build tools fill. */
    static boolean isGenerated(Path folder) {
        return GENERATED.contains(Folders.name(folder));
    }

    /** The module whose output folder holds a path. */
    private static Stream<Path> aroundOutput(Path place) {
        return ancestors(place)
                .filter(folder -> folder.endsWith("target") || folder.endsWith("build"))
                .limit(1)
                .map(Path::getParent);
    }

    /** Gradle has a folder for each language. */
    private static Stream<Path> classFolders(Path module) {
        Stream<Path> gradle =
                Folders.children(module.resolve("build/classes")).stream().map(language -> language.resolve("main"));
        return Stream.concat(Stream.of(module.resolve("target/classes")), gradle)
                .filter(Files::isDirectory);
    }

    private static boolean hasAny(Path folder, List<String> names) {
        return names.stream().map(folder::resolve).anyMatch(Files::exists);
    }

    /** The path itself, and then the folders above it. */
    static Stream<Path> ancestors(Path path) {
        return Stream.iterate(path, each -> each != null, Path::getParent);
    }
}
