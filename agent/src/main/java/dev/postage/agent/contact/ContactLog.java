package dev.postage.agent.contact;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The file that tells Postage what a program has touched. Each entry is written at once, so the file is complete even if the
 * JVM hangs or is halted. An entry is a keyword, a space, a detail that may be empty, and a zero byte, in UTF-8. The file
 * lives only as long as one run, so its format has no version. Not thread-safe.
 */
public final class ContactLog {
    /** A program that opens a new file for every message must not fill the heap with their names. */
    private static final int MAX_READS = 1_000;

    private final Optional<FileOutputStream> file;
    private final Set<String> read = new HashSet<>();

    /**
     * @param file empty if nobody will read the log
     * @throws IOException if the file cannot be created
     */
    public ContactLog(Optional<Path> file) throws IOException {
        this.file =
                file.isPresent() ? Optional.of(new FileOutputStream(file.get().toFile())) : Optional.empty();
    }

    /** Names a file that the program reads, once, unless it has read very many. */
    void addRead(String path) {
        if (read.size() < MAX_READS && read.add(path)) {
            add("read", path);
        }
    }

    /** @throws UncheckedIOException if the entry cannot be written */
    void add(String keyword, String detail) {
        if (file.isEmpty()) {
            return;
        }
        try {
            file.get().write((keyword + ' ' + detail + '\0').getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
