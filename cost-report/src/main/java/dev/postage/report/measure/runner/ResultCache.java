package dev.postage.report.measure.runner;

import dev.postage.report.files.CacheFolder;
import dev.postage.report.files.OutputFile;
import dev.postage.report.files.PrivateFolder;
import dev.postage.report.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Small texts that are kept between commands, next to the cached classes. Losing one only costs time, so every error counts as a
 * miss. Concurrent commands can share it.
 */
public final class ResultCache {

    private static final int MAX_PER_KEY = 4;
    private static final long MAX_BYTES = 64L << 20;

    /** How many projects keep their instrumented classes, which take 20 MB or more for each. */
    private static final int MAX_PROJECTS = 8;

    private final Optional<CacheFolder> folder;
    private final Map<String, String> environment;
    private boolean trimmed;

    /** @param environment says where the cache is, or that it is off */
    public ResultCache(Map<String, String> environment) {
        folder = ClassCache.of(environment).folder().map(cache -> new CacheFolder(cache.resolve("results"), ".result"));
        this.environment = environment;
    }

    /** The folder of the whole cache, including the classes; empty if it is off. */
    public Optional<Path> root() {
        return folder.map(results -> results.path().getParent());
    }

    /** The folder in which the agent keeps the classes of a project's tests; empty if the cache is off or not writable. */
    public Optional<Path> classFolder(Path project) {
        if (root().isEmpty()) {
            return Optional.empty();
        }
        try {
            CacheFolder projects = new CacheFolder(root().get().toAbsolutePath().resolve("suites"), "");
            Path own = PrivateFolder.makeAll(projects.entry(Sha256.abbreviated(project.toString())));
            Files.setLastModifiedTime(own, FileTime.from(Instant.now()));
            projects.keepLatest("", MAX_PROJECTS);
            return Optional.of(own);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** A text to add to any key that may contain a secret. Such a key is only found again on this machine. */
    public String salt() {
        return folder.isEmpty() ? "" : LocalSalt.of(environment);
    }

    /** Applies {@code use} to the texts with this key, most recently used first, until it returns a result. */
    public <T> Optional<T> find(String key, Function<String, Optional<T>> use) {
        if (folder.isEmpty()) {
            return Optional.empty();
        }
        try {
            for (Path file : folder.get().latest(Sha256.abbreviated(key))) {
                Optional<T> found = intact(key, file).flatMap(use);
                if (found.isPresent()) {
                    file.toFile().setLastModified(System.currentTimeMillis());
                    return found;
                }
            }
            return Optional.empty();
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    /** Adds a text to those with this key, and evicts the least recently used. */
    public void add(String key, String text) {
        try {
            if (folder.isPresent()) {
                PrivateFolder.makeAll(folder.get().path());
                OutputFile.write(entry(key, text.getBytes(StandardCharsets.UTF_8)), text);
                folder.get().keepLatest(Sha256.abbreviated(key), MAX_PER_KEY);
                if (!trimmed) {
                    trimmed = true;
                    folder.get().keepBytes(MAX_BYTES);
                }
            }
        } catch (IOException _) {
            // the next command measures again
            return;
        }
    }

    private Optional<String> intact(String key, Path file) throws IOException {
        byte[] text = Files.readAllBytes(file);
        return file.equals(entry(key, text)) ? Optional.of(new String(text, StandardCharsets.UTF_8)) : Optional.empty();
    }

    /** The checksum only reveals damage. A digest would take too long for the megabytes of a large suite. */
    private Path entry(String key, byte[] text) {
        CRC32C checksum = new CRC32C();
        checksum.update(text);
        long id = (long) text.length << Integer.SIZE | checksum.getValue();
        return folder.orElseThrow()
                .entry(Sha256.abbreviated(key) + HexFormat.of().toHexDigits(id));
    }
}
