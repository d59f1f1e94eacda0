package dev.postage.agent.library;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** The classes of real libraries: those on the test class path and those that the build copies to {@code target}. */
final class LibraryJars {
    private static final List<String> DIRECTORIES = List.of("libraries", "spock", "supported-libraries");
    private static final String SUFFIX = ".class";
    private static final Map<String, Path> JAR_BY_CLASS = index();

    private LibraryJars() {}

    /** Returns the internal names of the classes that match. */
    static List<String> classes(ClassPattern pattern) {
        return JAR_BY_CLASS.keySet().stream().filter(pattern::matches).sorted().toList();
    }

    static byte[] classFile(String internalName) {
        try (JarFile jar = new JarFile(JAR_BY_CLASS.get(internalName).toFile())) {
            return jar.getInputStream(jar.getEntry(internalName + SUFFIX)).readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Map<String, Path> index() {
        Map<String, Path> index = new HashMap<>();
        try {
            for (Path path : jars()) {
                try (JarFile jar = new JarFile(path.toFile())) {
                    jar.stream()
                            .map(entry -> entry.getName())
                            .filter(name -> name.endsWith(SUFFIX))
                            .forEach(name -> index.put(name.substring(0, name.length() - SUFFIX.length()), path));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return index;
    }

    private static List<Path> jars() throws IOException {
        List<Path> jars = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (entry.endsWith(".jar")) {
                jars.add(Path.of(entry));
            }
        }
        for (String directory : DIRECTORIES) {
            try (Stream<Path> files = Files.list(Path.of("target", directory))) {
                files.forEach(jars::add);
            }
        }
        return jars;
    }
}
