package dev.postage.report.sample;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files that a released commit wrote for a small shop. The README in their folder lists them. */
public record StoredRelease(String commit) {
    /** Where the files are kept. */
    public Path files() {
        return Path.of("src/test/resources", commit);
    }

    /** Copies the files into a folder, and unpacks those in the archive. */
    public void copyTo(Path folder) throws IOException {
        copy(files(), folder);
        try (FileSystem archive = FileSystems.newFileSystem(files().resolve("results.zip"))) {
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
