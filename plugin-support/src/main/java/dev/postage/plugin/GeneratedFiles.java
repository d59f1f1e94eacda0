package dev.postage.plugin;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The kinds of file that Postage leaves in a build's folders. Users may keep their own there, so a name is not proof.
 */
public enum GeneratedFiles {
    /** A counts file, which may be half written. */
    COUNTS(".*\\.counts(\\.\\d+\\.part)?", "\\x8FPOSTAGE"),
    /** The marker of a JVM that has not written its counts yet. */
    OWNER(".*\\.counts\\.owner", "\\d+ \\d+$"),
    /** Instrumented classes, which may be half written. */
    CLASS_CACHE(".*\\.classes(\\.\\d+\\.part)?", "POSTAGE"),
    /** A result in JSON. */
    RESULT(".*\\.json", "\\{\\s*\"schema\" ?: ?\\d+,\\s*\"exitCode\""),
    /** The reason why a cost test has no result. */
    FAILURE(".*\\.failed", "the test fails: ");

    private static final int HEAD_BYTES = 64;

    /** A JVM that is killed may leave its file empty. These names start with its process ID. */
    private static final Pattern MAY_BE_EMPTY = Pattern.compile("[\\d-]+\\.counts(\\.owner|\\.\\d+\\.part)?");

    private final Pattern name;
    private final Pattern head;

    GeneratedFiles(String name, String head) {
        this.name = Pattern.compile(name);
        this.head = Pattern.compile(head);
    }

    /**
     * The files of this kind that lie directly in a folder, sorted; empty if the folder does not exist.
     *
     * @throws PostageException if the folder cannot be read
     */
    public List<Path> in(Path folder) throws PostageException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(this::includes).sorted().toList();
        } catch (IOException | UncheckedIOException e) {
            throw new PostageException("Could not read the folder " + folder + ": " + e, e);
        }
    }

    /**
     * Deletes the files of this kind that lie directly in a folder, apart from those given.
     *
     * @throws PostageException if one cannot be deleted
     */
    public void deleteIn(Path folder, Path... kept) throws PostageException {
        for (Path file : in(folder)) {
            try {
                if (!List.of(kept).contains(file)) {
                    Files.deleteIfExists(file);
                }
            } catch (IOException e) {
                throw new PostageException("Could not delete " + file + ", which an earlier build wrote: " + e, e);
            }
        }
    }

    private boolean includes(Path file) {
        String fileName = file.getFileName().toString();
        if (!name.matcher(fileName).matches() || !Files.isRegularFile(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1);
            return start.isEmpty()
                    ? MAY_BE_EMPTY.matcher(fileName).matches()
                    : head.matcher(start).lookingAt();
        } catch (NoSuchFileException e) {
            // its JVM has just ended
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
