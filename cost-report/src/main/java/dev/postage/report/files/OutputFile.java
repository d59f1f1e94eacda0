package dev.postage.report.files;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Writes a file that the user named. A regular file is replaced atomically, and keeps its permissions; for a symbolic
 * link that is its target. A device, a pipe or a descriptor such as {@code /dev/fd/3} is appended to.
 */
public final class OutputFile {
    private OutputFile() {}

    /** Produces the content of a file. */
    @FunctionalInterface
    public interface Text {
        /** Writes the whole content. */
        void write(Writer out) throws IOException;
    }

    @FunctionalInterface
    private interface Content {
        void write(OutputStream out) throws IOException;
    }

    /**
     * Writes text in UTF-8.
     *
     * @throws IOException if it cannot be written; a file that was there before is untouched
     */
    public static void write(Path file, Text text) throws IOException {
        writeBytes(file, stream -> {
            try (Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8))) {
                text.write(out);
            }
        });
    }

    /** Writes a string in UTF-8. */
    public static void write(Path file, String text) throws IOException {
        write(file, out -> out.write(text));
    }

    /**
     * Writes bytes to a file.
     *
     * @throws IOException if the file cannot be written
     */
    public static void write(Path file, byte[] bytes) throws IOException {
        writeBytes(file, out -> out.write(bytes));
    }

    /** Whether writing replaces the content, instead of appending to a stream. */
    public static boolean isReplaceable(Path file) throws IOException {
        return OutputTarget.of(file) instanceof OutputTarget.File;
    }

    /** Writes the bytes of another file. */
    public static void copy(Path source, Path file) throws IOException {
        writeBytes(file, out -> Files.copy(source, out));
    }

    private static void writeBytes(Path file, Content content) throws IOException {
        require(file);
        try {
            replaceOrAppend(file, content);
        } catch (FileSystemException e) {
            throw e;
        } catch (IOException e) {
            // the errors for a full disk and a broken pipe do not name the file
            throw new IOException(file + " cannot be written: " + e.getMessage(), e);
        }
    }

    private static void replaceOrAppend(Path file, Content content) throws IOException {
        if (OutputTarget.of(file) instanceof OutputTarget.File replaced) {
            replace(replaced.path(), content);
            return;
        }
        // append to whatever has already been written to the stream
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE, StandardOpenOption.APPEND)) {
            content.write(out);
        }
    }

    private static void replace(Path file, Content content) throws IOException {
        // not Files.createTempFile, whose owner-only permissions the final file would keep
        Path part = file.resolveSibling(
                file.getFileName() + "." + ProcessHandle.current().pid() + ".part");
        try {
            try (OutputStream out = open(part, file)) {
                content.write(out);
            }
            Files.move(part, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(part);
        }
    }

    /** Creates the successor of a file. Nobody else can open it before it has that file's group and permissions. */
    private static OutputStream open(Path part, Path file) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(part, PosixFileAttributeView.class);
        if (view == null || !Files.exists(file)) {
            return Files.newOutputStream(part);
        }
        PosixFileAttributes old = Files.readAttributes(file, PosixFileAttributes.class);
        Files.deleteIfExists(part);
        Files.createFile(part, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        OutputStream out = Files.newOutputStream(part);
        try {
            view.setGroup(old.group());
            view.setOwner(old.owner());
        } catch (IOException _) {
            // only root may give a file away
        }
        try {
            view.setPermissions(old.permissions());
        } catch (IOException _) {
            // a file system without permissions, such as FAT
        }
        return out;
    }

    /**
     * Checks that the file can be written, before any work is done for it.
     *
     * @throws IOException if it is a folder or is not writable, or if its folder is missing or not writable
     */
    public static void require(Path file) throws IOException {
        if (Files.isDirectory(file)) {
            throw new IOException(file + " is a folder. Add a file name");
        }
        if (OutputTarget.of(file) instanceof OutputTarget.File replaced) {
            requireFolder(file, replaced.path().getParent());
        } else if (!Files.isWritable(file)) {
            throw OutputTarget.notOpen(file);
        }
    }

    /**
     * Like {@link #require}, for a file whose folder will be created.
     *
     * @throws IOException if it is a folder or is not writable, or if its folder cannot be created
     */
    public static void requireWithFolder(Path file) throws IOException {
        Path folder = file.toAbsolutePath().getParent();
        while (folder.getParent() != null && Files.notExists(folder)) {
            folder = folder.getParent();
        }
        if (!Files.isDirectory(folder)) {
            throw new IOException(folder + " is not a folder, so Postage cannot write " + file.getFileName()
                    + " there. Rename or remove it");
        }
        if (folder.equals(file.toAbsolutePath().getParent())) {
            require(file);
        } else if (!Files.isWritable(folder)) {
            throw new IOException(file + " cannot be written: the folder " + folder + " is not writable");
        }
    }

    private static void requireFolder(Path file, Path folder) throws IOException {
        if (folder == null || !Files.isDirectory(folder)) {
            throw new IOException("cannot write " + file.getFileName() + ", because the folder " + folder
                    + " does not exist. Create it first");
        }
        if (!Files.isWritable(folder)) {
            throw new IOException(
                    file + " cannot be written: the folder " + folder + " is not writable. Choose another folder");
        }
    }
}
