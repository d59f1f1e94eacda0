package dev.postage.report.owncode;

import dev.postage.report.jvm.IndirectOptions;
import dev.postage.report.jvm.JavaArguments;
import dev.postage.report.launch.Program;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.jar.Attributes;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a {@code java} command line loads and starts.
 *
 * @param java its arguments, with argument files expanded
 * @param directory what relative paths are resolved against
 */
record LaunchLine(JavaArguments java, Path directory) {
    private static final Set<String> CLASS_PATH = Set.of("-cp", "-classpath", "--class-path");
    private static final Set<String> MODULE_PATH = Set.of("-p", "--module-path");
    private static final String PATCH = "--patch-module";

    /** The manifest attribute with the real main class of a Spring Boot jar. */
    private static final String START_CLASS = "Start-Class";

    private static final String SOURCE = ".java";
    private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([\\w.]+)\\s*;");

    static LaunchLine of(Program program) {
        JavaArguments written = new JavaArguments(program.words());
        List<String> words = new ArrayList<>(IndirectOptions.expanded(written.options(), program.directory()));
        words.addAll(program.words()
                .subList(written.options().size(), program.words().size()));
        return new LaunchLine(new JavaArguments(words), program.directory());
    }

    /** The jars and class folders that it names, directly or through a wildcard or a folder of modules. */
    List<Path> locations() {
        List<String> classPath = java.jar().map(List::of).orElseGet(() -> entries(CLASS_PATH));
        if (classPath.isEmpty()
                && java.mainClass().filter(name -> !name.endsWith(SOURCE)).isPresent()) {
            classPath = List.of(".");
        }
        return Stream.of(
                        classPath.stream().flatMap(this::onClassPath),
                        entries(MODULE_PATH).stream().flatMap(this::resolved).flatMap(LaunchLine::modules),
                        entries(Set.of(PATCH)).stream().flatMap(this::resolved))
                .flatMap(paths -> paths)
                .distinct()
                .toList();
    }

    /** The class whose main method starts the application; empty if a jar or module names none. */
    Optional<String> mainClass() {
        if (java.jar().isPresent()) {
            return java.jar().stream().flatMap(this::resolved).findFirst().flatMap(LaunchLine::inManifest);
        }
        return java.mainClass()
                .map(name -> name.endsWith(SOURCE) ? inSourceFile(name) : name.replace('/', '.'))
                .or(java::entry);
    }

    /** The path entries that all options with one of these names list. */
    private List<String> entries(Set<String> names) {
        List<String> options = java.options();
        List<String> entries = new ArrayList<>();
        for (int i = 0; i < options.size(); i++) {
            String[] option = options.get(i).split("=", 2);
            if (names.contains(option[0]) && (option.length == 2 || i + 1 < options.size())) {
                String value = option.length == 2 ? option[1] : options.get(i + 1);
                String path = option[0].equals(PATCH) ? value.substring(value.indexOf('=') + 1) : value;
                entries.addAll(List.of(path.split(File.pathSeparator, -1)));
            }
        }
        return entries;
    }

    private Stream<Path> onClassPath(String entry) {
        return entry.endsWith("*")
                ? resolved(entry.substring(0, entry.length() - 1)).flatMap(folder -> Folders.jars(folder).stream())
                : resolved(entry);
    }

    /** An entry of a module path is a module, or a folder of modules. */
    private static Stream<Path> modules(Path entry) {
        if (!Files.isDirectory(entry) || isExplodedModule(entry)) {
            return Stream.of(entry);
        }
        return Stream.concat(
                Folders.jars(entry).stream(), Folders.children(entry).stream().filter(LaunchLine::isExplodedModule));
    }

    private static boolean isExplodedModule(Path folder) {
        return Files.exists(folder.resolve("module-info.class"));
    }

    private static Optional<String> inManifest(Path jar) {
        Attributes attributes = Jar.manifestOf(jar);
        return Optional.ofNullable(attributes.getValue(START_CLASS))
                .or(() -> Optional.ofNullable(attributes.getValue(Attributes.Name.MAIN_CLASS)));
    }

    private String inSourceFile(String file) {
        String name = java.entry().orElseThrow().replace(SOURCE, "");
        try {
            byte[] source = Files.readAllBytes(directory.resolve(file));
            Matcher declared = PACKAGE.matcher(new String(source, StandardCharsets.UTF_8));
            return declared.find() ? declared.group(1) + "." + name : name;
        } catch (IOException | InvalidPathException e) {
            return name;
        }
    }

    private Stream<Path> resolved(String entry) {
        try {
            return Stream.of(directory.resolve(entry).toAbsolutePath().normalize());
        } catch (InvalidPathException e) {
            return Stream.empty();
        }
    }
}
