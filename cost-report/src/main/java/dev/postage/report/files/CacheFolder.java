package dev.postage.report.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * One kind of entry in a cache folder, which may also hold the user's own files. The name of an entry includes a
 * checksum of that name. This proves that Postage chose it, even if the content is damaged, and nothing without that
 * proof is listed or deleted. Concurrent commands can share the folder.
 *
 * @param suffix ends the names of the entries, such as {@code .result}
 */
public record CacheFolder(Path path, String suffix) {
    private static final int CHECKSUM_DIGITS = 12;
    private static final Pattern ID = Pattern.compile("[0-9a-f]+");
    private static final Pattern PARTIAL = Pattern.compile("(.*)\\.\\d+\\.part");
    private static final long MAX_WRITE_MS = 3_600_000;

    /** How the name and the content of a file begin that the agent has added to an entry. */
    private static final String AGENT_PREFIX = "postage-classes-";

    private static final byte[] AGENT_MAGIC = "POSTAGE".getBytes(StandardCharsets.US_ASCII);

    /** The entry with this hexadecimal ID. It can be a file, or a folder for the agent's class caches. */
    public Path entry(String id) {
        return path.resolve(
                id + "-" + Sha256.abbreviated("postage " + id + suffix).substring(0, CHECKSUM_DIGITS) + suffix);
    }

    /**
     * The entries whose IDs have this prefix, most recently modified first.
     *
     * @throws IOException if the folder exists but cannot be read
     */
    public List<Path> latest(String prefix) throws IOException {
        // read each time once, because other commands may change it during the sort
        return list(path, name -> name.startsWith(prefix) && isEntry(name)).stream()
                .map(file -> Map.entry(file, file.toFile().lastModified()))
                .sorted(Map.Entry.<Path, Long>comparingByValue().reversed())
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * Evicts all but the latest entries whose IDs have this prefix.
     *
     * @throws IOException if one cannot be deleted
     */
    public void keepLatest(String prefix, int entries) throws IOException {
        evict(prefix, entries, _ -> 1);
    }

    /**
     * Evicts the oldest files until the others fit.
     *
     * @throws IOException if one cannot be deleted
     */
    public void keepBytes(long bytes) throws IOException {
        evict("", bytes, file -> file.toFile().length());
    }

    private void evict(String prefix, long capacity, ToLongFunction<Path> size) throws IOException {
        long used = 0;
        for (Path entry : latest(prefix)) {
            used += size.applyAsLong(entry);
            if (used > capacity) {
                delete(entry);
            }
        }
        // a command that is killed while it writes leaves a partial file behind
        for (Path file : list(path, this::isPartialEntry)) {
            if (file.toFile().lastModified() < System.currentTimeMillis() - MAX_WRITE_MS) {
                Files.deleteIfExists(file);
            }
        }
    }

    private boolean isEntry(String name) {
        Matcher id = ID.matcher(name);
        return id.lookingAt() && name.equals(entry(id.group()).getFileName().toString());
    }

    private boolean isPartialEntry(String name) {
        Matcher partial = PARTIAL.matcher(name);
        return partial.matches() && isEntry(partial.group(1));
    }

    /** A folder stays if someone else has put a file into it. */
    private static void delete(Path entry) throws IOException {
        for (Path file : list(entry, name -> name.startsWith(AGENT_PREFIX))) {
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && hasAgentMagic(file)) {
                Files.deleteIfExists(file);
            }
        }
        if (list(entry, _ -> true).isEmpty()) {
            Files.deleteIfExists(entry);
        }
    }

    private static boolean hasAgentMagic(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return Arrays.equals(in.readNBytes(AGENT_MAGIC.length), AGENT_MAGIC);
        }
    }

    private static List<Path> list(Path folder, Predicate<String> names) throws IOException {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> names.test(file.getFileName().toString()))
                    .toList();
        }
    }
}
