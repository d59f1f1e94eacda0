package dev.postage.report.sample;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The real jars of the libraries that read data, which Maven copies before the tests. */
public final class LibraryJars {
    private LibraryJars() {}

    public static List<Path> all() throws IOException {
        try (Stream<Path> jars = Files.list(Path.of("target", "library-apis"))) {
            return jars.sorted().toList();
        }
    }

    public static String classPath() throws IOException {
        return all().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
