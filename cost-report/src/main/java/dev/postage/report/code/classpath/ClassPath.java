package dev.postage.report.code.classpath;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a {@code java} command line loads and starts. {@link CodeSources} follows it into manifests and fat jars.
 *
 * @param java its arguments, with argument files expanded
 * @param directory what relative paths are resolved against
 */
public record ClassPath(JavaArguments java, Path directory) {
    private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path", "-Djava.class.path");
    private static final Set<String> MODULE_PATH = Set.of("-p", "--module-path", "--upgrade-module-path");
    private static final String PATCH = "--patch-module";
    private static final String BOOT = "-Xbootclasspath/a";

    /** Further folders and jars for Spring Boot's {@code PropertiesLauncher}, separated by commas. */
    private static final String LOADER_PATH = "-Dloader.path";

    /** The manifest attribute with the real main class of a Spring Boot jar. */
    private static final String START_CLASS = "Start-Class";

    private static final String SOURCE = ".java";
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)\\s*;");

    /** Reads it from the arguments that follow {@code java}, for a program without environment variables. */
    public static ClassPath of(List<String> arguments, Path directory) {
        return of(arguments, Map.of(), directory);
    }

    /** Reads it from the arguments that follow {@code java} and the program's environment. */
    public static ClassPath of(List<String> arguments, Map<String, String> environment, Path directory) {
        List<String> words = new ArrayList<>();
        Optional.ofNullable(environment.get("CLASSPATH")).ifPresent(path -> words.addAll(List.of("-cp", path)));
        words.addAll(IndirectOptions.inVariables(environment));
        words.addAll(arguments);
        int options = new JavaArguments(words).options().size();
        List<String> expanded = new ArrayList<>(IndirectOptions.expanded(words.subList(0, options), directory));
        expanded.addAll(words.subList(options, words.size()));
        return new ClassPath(new JavaArguments(expanded), directory);
    }

    /** The jars and class folders that it names, directly or through a wildcard or a folder of modules, in search order. */
    public List<Path> locations() {
        return Stream.of(
                        values(Set.of(PATCH))
                                .map(patch -> patch.substring(patch.indexOf('=') + 1))
                                .flatMap(ClassPath::split)
                                .flatMap(this::resolved),
                        modulePath().flatMap(this::resolved).flatMap(ClassPath::modules),
                        values(Set.of(BOOT)).flatMap(ClassPath::split).flatMap(this::resolved),
                        values(Set.of(LOADER_PATH))
                                .flatMap(path -> Stream.of(path.split(",", -1)))
                                .flatMap(entry -> Stream.of(entry, entry + "/*"))
                                .flatMap(this::onClassPath),
                        classPath().flatMap(this::onClassPath))
                .flatMap(paths -> paths)
                .distinct()
                .toList();
    }

    /** The first entry of the class path or module path that does not exist, as it was written. */
    public Optional<String> firstMissing() {
        return Stream.concat(classPath(), modulePath())
                .filter(entry -> resolved(entry.replaceFirst("\\*$", "")).noneMatch(Files::exists))
                .findFirst();
    }

    /** The class whose main method starts the application; empty if a jar or module names none. */
    public Optional<String> mainClass() {
        if (java.jar().isPresent()) {
            return java.jar().stream().flatMap(this::resolved).findFirst().flatMap(ClassPath::inManifest);
        }
        return java.mainClass()
                .map(name -> name.endsWith(SOURCE) ? inSourceFile(name) : name.replace('/', '.'))
                .or(java::entry);
    }

    private Stream<String> classPath() {
        if (java.jar().isPresent()) {
            return java.jar().stream();
        }
        List<String> given = values(CLASS_PATH).toList();
        if (!given.isEmpty()) {
            return split(given.getLast());
        }
        boolean startsClass =
                java.mainClass().filter(name -> !name.endsWith(SOURCE)).isPresent();
        return startsClass ? Stream.of(".") : Stream.empty();
    }

    private Stream<String> modulePath() {
        return values(MODULE_PATH).flatMap(ClassPath::split);
    }

    /** The values of all options with one of these names. */
    private Stream<String> values(Set<String> names) {
        List<String> options = java.options();
        List<String> values = new ArrayList<>();
        for (int i = 0; i < options.size(); i++) {
            String[] option = options.get(i).split("[=:]", 2);
            if (names.contains(option[0]) && (option.length == 2 || i + 1 < options.size())) {
                values.add(option.length == 2 ? option[1] : options.get(i + 1));
            }
        }
        return values.stream();
    }

    private static Stream<String> split(String path) {
        return Stream.of(path.split(File.pathSeparator, -1));
    }

    private Stream<Path> onClassPath(String entry) {
        return entry.endsWith("*")
                ? resolved(entry.substring(0, entry.length() - 1)).flatMap(folder -> Folders.jars(folder).stream())
                : resolved(entry);
    }

    /** The modules in an entry of a module path, which is either a module or a folder of modules. */
    private static Stream<Path> modules(Path entry) {
        if (!Files.isDirectory(entry) || isExplodedModule(entry)) {
            return Stream.of(entry);
        }
        return Stream.concat(
                Folders.jars(entry).stream(), Folders.children(entry).stream().filter(ClassPath::isExplodedModule));
    }

    private static boolean isExplodedModule(Path folder) {
        return Files.exists(folder.resolve("module-info.class"));
    }

    private static Optional<String> inManifest(Path jar) {
        Attributes attributes = JarContent.manifestOf(jar);
        return Optional.ofNullable(attributes.getValue(START_CLASS))
                .or(() -> Optional.ofNullable(attributes.getValue(Attributes.Name.MAIN_CLASS)));
    }

    private String inSourceFile(String file) {
        String name = java.entry().orElseThrow().replace(SOURCE, "");
        try {
            byte[] source = Files.readAllBytes(directory.resolve(file));
            Matcher declared = PACKAGE.matcher(new String(source, StandardCharsets.UTF_8));
            return declared.find() ? declared.group(1) + "." + name : name;
        } catch (IOException | InvalidPathException _) {
            return name;
        }
    }

    private Stream<Path> resolved(String entry) {
        try {
            return Stream.of(directory.resolve(entry).toAbsolutePath().normalize());
        } catch (InvalidPathException _) {
            return Stream.empty();
        }
    }
}
