package dev.postage.report.compare.tools;

import dev.postage.report.files.Sha256;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/** Copies, deletes and searches folders recursively. */
public final class FileTree {
    private FileTree() {}

    /** Copies a folder to a path that does not exist yet. */
    public static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to.getParent());
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                Files.copy(each, to.resolve(from.relativize(each).toString()));
            }
        }
    }

    /** Deletes a folder, if there is one. */
    public static void delete(Path folder) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        try (Stream<Path> all = Files.walk(folder)) {
            for (Path each : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(each);
            }
        }
    }

    /** The name of a file or folder, with a SHA-256 digest of its content. The path need not exist. */
    public static String digest(Path path) throws IOException {
        MessageDigest digest = Sha256.create();
        for (Path file : Files.isRegularFile(path) ? List.of(path) : files(path, "*")) {
            digest.update(path.relativize(file).toString().getBytes(StandardCharsets.UTF_8));
            try (OutputStream out = new DigestOutputStream(OutputStream.nullOutputStream(), digest)) {
                Files.copy(file, out);
            }
        }
        return path.getFileName() + " " + HexFormat.of().formatHex(digest.digest());
    }

    /** The files in and below a folder whose names match a glob, sorted; empty if there is no such folder. */
    public static List<Path> files(Path folder, String glob) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        PathMatcher names = folder.getFileSystem().getPathMatcher("glob:" + glob);
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> Files.isRegularFile(file) && names.matches(file.getFileName()))
                    .sorted()
                    .toList();
        }
    }
}
