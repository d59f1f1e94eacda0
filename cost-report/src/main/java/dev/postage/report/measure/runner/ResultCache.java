package dev.postage.report.measure.runner;

import dev.postage.report.files.OutputFile;
import dev.postage.report.files.PrivateFolder;
import dev.postage.report.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Small texts that are kept between commands, next to the cached classes. Losing one only costs time, so every error counts as a
 * miss. Concurrent commands can share it.
 */
public final class ResultCache {
    private static final String SUFFIX = ".result";
    private static final int MAX_PER_KEY = 4;
    private static final long MAX_BYTES = 64L << 20;

    private final Optional<Path> folder;
    private final Map<String, String> environment;
    private boolean trimmed;

    /** @param environment says where the cache is, or that it is off */
    public ResultCache(Map<String, String> environment) {
        folder = ClassCache.of(environment).folder().map(cache -> cache.resolve("results"));
        this.environment = environment;
    }

    /** The folder of the whole cache, including the classes; empty if it is off. */
    public Optional<Path> root() {
        return folder.map(Path::getParent);
    }

    /** A text to add to any key that may contain a secret. Such a key is only found again on this machine. */
    public String salt() {
        return folder.isEmpty() ? "" : LocalSalt.of(environment);
    }

    /** Applies {@code use} to the texts with this key, most recently used first, until it returns a result. */
    public <T> Optional<T> find(String key, Function<String, Optional<T>> use) {
        try {
            for (Path file : latest(digest(key))) {
                Optional<T> found = intact(file).flatMap(use);
                if (found.isPresent()) {
                    file.toFile().setLastModified(System.currentTimeMillis());
                    return found;
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Adds a text to those with this key, and evicts the least recently used. */
    public void add(String key, String text) {
        try {
            if (folder.isPresent()) {
                PrivateFolder.makeAll(folder.get());
                OutputFile.write(folder.get().resolve(digest(key) + digest(text) + SUFFIX), text);
                delete(latest(digest(key)).stream().skip(MAX_PER_KEY).toList());
                trimOnce();
            }
        } catch (IOException e) {
            // the next command measures again
            return;
        }
    }

    /** A file's name ends with the digest of its text. */
    private static Optional<String> intact(Path file) throws IOException {
        String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
        return file.toString().endsWith(digest(text) + SUFFIX) ? Optional.of(text) : Optional.empty();
    }

    private void trimOnce() throws IOException {
        if (!trimmed) {
            trimmed = true;
            List<Path> files = latest("");
            int kept = 0;
            for (long bytes = 0; kept < files.size() && bytes < MAX_BYTES; kept++) {
                bytes += files.get(kept).toFile().length();
            }
            delete(files.subList(kept, files.size()));
        }
    }

    private static void delete(List<Path> files) throws IOException {
        for (Path file : files) {
            Files.deleteIfExists(file);
        }
    }

    private List<Path> latest(String prefix) throws IOException {
        if (folder.filter(Files::isDirectory).isEmpty()) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder.get())) {
            // read each time once, because other commands may change it during the sort
            return files.filter(file -> file.getFileName().toString().startsWith(prefix)
                            && file.toString().endsWith(SUFFIX))
                    .map(file -> Map.entry(file, file.toFile().lastModified()))
                    .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                    .map(Map.Entry::getKey)
                    .toList();
        }
    }

    /** 32 hexadecimal digits of the text's SHA-256 digest. */
    public static String digest(String text) {
        return HexFormat.of().formatHex(Sha256.create().digest(text.getBytes(StandardCharsets.UTF_8)), 0, 16);
    }
}
