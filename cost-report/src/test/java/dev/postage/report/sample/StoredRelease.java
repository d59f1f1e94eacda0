package dev.postage.report.sample;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files that commit 8cb5178 wrote for a small shop. The README in their folder lists them. */
public final class StoredRelease {
    public static final Path FOLDER = Path.of("src/test/resources/8cb5178");

    private StoredRelease() {}

    /** Copies the files into a folder, and unpacks those in the archive. */
    public static void copyTo(Path folder) throws IOException {
        copy(FOLDER, folder);
        try (FileSystem archive = FileSystems.newFileSystem(FOLDER.resolve("results.zip"))) {
            copy(archive.getPath("/"), folder);
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = to.resolve(from.relativize(file).toString());
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }
}
