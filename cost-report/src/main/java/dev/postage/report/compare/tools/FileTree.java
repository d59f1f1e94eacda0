package dev.postage.report.compare.tools;

import dev.postage.report.files.Sha256;
import dev.postage.report.launch.TempFolder;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Copies, deletes and searches folders recursively. */
public final class FileTree {
    private FileTree() {}

    /** Copies a file or folder to a path that does not exist yet. Links to files are followed. */
    public static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> all = Files.walk(from)) {
            for (Path each : all.toList()) {
                copyEntry(each, to.resolve(from.relativize(each)));
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Copies a file, or a folder without its content. As in Git, the copy is writable, and pipes and sockets are left
     * out.
     */
    public static void copyEntry(Path from, Path to, LinkOption... options) throws IOException {
        Files.createDirectories(Files.isDirectory(from, options) ? to : to.getParent());
        if (Files.isRegularFile(from, options)) {
            Files.copy(from, to).toFile().setWritable(true);
        } else if (Files.isSymbolicLink(from) && !Files.isDirectory(from, options)) {
            Files.copy(from, to, LinkOption.NOFOLLOW_LINKS);
        }
    }

    /** Deletes a folder, if there is one. */
    public static void delete(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            TempFolder.removeAll(folder);
            // fails if anything is left
            Files.deleteIfExists(folder);
        }
    }

    /**
     * A path and all below it that passes a filter, parents first. Links, and folders that cannot be read, are not
     * entered.
     */
    public static List<Path> entries(Path path, Predicate<Path> filter) {
        List<Path> entries = new ArrayList<>(List.of(path));
        children(path, filter, Long.MAX_VALUE).forEach(child -> entries.addAll(entries(child, filter)));
        return entries;
    }

    /** Up to {@code most} entries of a folder that pass a filter, sorted; none for a link or an unreadable folder. */
    public static List<Path> children(Path path, Predicate<Path> filter, long most) {
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> children = Files.list(path)) {
            return children.filter(filter).limit(most).sorted().toList();
        } catch (IOException | UncheckedIOException _) {
            // such as the volume of a database
            return List.of();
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

    /** The nearest folder, from this one upwards, that has a file or folder of this name. */
    public static Optional<Path> nearestWith(String name, Path folder) {
        return Stream.iterate(folder, each -> each != null, Path::getParent)
                .filter(each -> Files.exists(each.resolve(name)))
                .findFirst();
    }

    /** A path as Git and jars spell it, on any system. */
    public static String withSlashes(Path path) {
        return path.toString().replace(File.separatorChar, '/');
    }
}
