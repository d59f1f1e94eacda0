package dev.postage.report.compare.extension;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.maven.project.MavenProject;

/** Maven's end of the files that {@code BuildExchange} describes. Thread-safe, for parallel builds. */
final class Exchange {
    private static final Path FOLDER = Paths.get(System.getenv("POSTAGE_BUILD_EXCHANGE"));

    private Exchange() {}

    /** The values of a setting; empty if it has none. */
    static List<String> setting(String name) {
        return lines(FOLDER.resolve("request").resolve(name));
    }

    static boolean isSet(String name) {
        return !setting(name).isEmpty();
    }

    /** Whether a setting lists a module's folder. */
    static boolean lists(String name, MavenProject module) {
        return setting(name).contains(folderOf(module).toString());
    }

    /** Empty for a missing file. */
    static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : Collections.emptyList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The other columns of a module's row in a setting. */
    static Optional<String[]> row(String name, MavenProject module) {
        String start = folderOf(module) + "\t";
        return setting(name).stream()
                .filter(row -> row.startsWith(start))
                .map(row -> row.substring(start.length()).split("\t", -1))
                .findFirst();
    }

    static synchronized void report(MavenProject module, String key, Object... values) {
        String row = Stream.of(values)
                .map(value -> value.toString().replaceAll("[\t\r\n]+", " "))
                .collect(joining("\t", folderOf(module) + "\t" + key + "\t", "\n"));
        try {
            Files.write(FOLDER.resolve("facts"), row.getBytes(UTF_8), CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A folder outside the project, which is the same in every run. */
    static Path scratch(MavenProject module, String purpose) {
        return FOLDER.resolve(UUID.nameUUIDFromBytes((folderOf(module) + "\t" + purpose).getBytes(UTF_8))
                .toString());
    }

    static Path folderOf(MavenProject module) {
        return module.getBasedir().toPath().normalize();
    }
}
