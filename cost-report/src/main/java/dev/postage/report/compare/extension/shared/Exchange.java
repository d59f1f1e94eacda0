package dev.postage.report.compare.extension.shared;

import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The build tool's end of the files that {@code BuildExchange} describes. A module is given by its folder. Thread-safe,
 * for parallel builds.
 */
public final class Exchange {

    private static final Path FOLDER = Paths.get(System.getenv("POSTAGE_BUILD_EXCHANGE"));

    private Exchange() {}

    /** The values of a setting; empty if it has none. */
    public static List<String> setting(String name) {
        Path file = FOLDER.resolve("request").resolve(name);
        try {
            return Files.exists(file) ? Files.readAllLines(file) : Collections.emptyList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The first value of a setting that is known to be set. */
    public static String value(String name) {
        return setting(name).get(0);
    }

    public static boolean isSet(String name) {
        return !setting(name).isEmpty();
    }

    /** Whether a setting lists a module. */
    public static boolean lists(String name, File module) {
        return setting(name).contains(folderOf(module).toString());
    }

    /** Whether a setting lists a step of a module. */
    public static boolean lists(String name, File module, String step) {
        return setting(name).contains(folderOf(module) + "\t" + step);
    }

    /** Whether a module passes a filter, which lets all through unless it is set. */
    public static boolean admits(String filter, File module) {
        return !isSet(filter) || lists(filter, module);
    }

    /** The other columns of a module's row in a setting. */
    public static Optional<String[]> row(String name, File module) {
        return rows(name, module).stream().findFirst();
    }

    /** The other columns of each of a module's rows in a setting. */
    public static List<String[]> rows(String name, File module) {
        String start = folderOf(module) + "\t";
        return setting(name).stream()
                .filter(row -> row.startsWith(start))
                .map(row -> row.substring(start.length()).split("\t", -1))
                .collect(Collectors.toList());
    }

    /** Whether a copy of the build would write outside its checkout if it wrote to this file. */
    public static boolean isOutsideCheckout(File file) {
        try {
            return !file.getCanonicalFile().toPath().startsWith(value("checkout"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Appends a fact. */
    public static synchronized void report(File module, String key, Object... values) {
        String row = Stream.of(values)
                .map(value -> String.valueOf(value).replaceAll("[\t\r\n]+", " "))
                .collect(Collectors.joining("\t", folderOf(module) + "\t" + key + "\t", "\n"));
        // unlike a channel, this stream also serves a thread that Gradle has interrupted at a time limit
        try (OutputStream facts = new FileOutputStream(FOLDER.resolve("facts").toFile(), true)) {
            facts.write(row.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A folder outside the project, which is the same in every run. */
    public static Path scratch(File module, String purpose) {
        byte[] name = (folderOf(module) + "\t" + purpose).getBytes(StandardCharsets.UTF_8);
        return FOLDER.resolve(UUID.nameUUIDFromBytes(name).toString());
    }

    /** A module's folder as the settings and facts spell it. */
    public static Path folderOf(File module) {
        return module.toPath().normalize();
    }
}
