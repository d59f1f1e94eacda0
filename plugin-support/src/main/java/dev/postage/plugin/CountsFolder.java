package dev.postage.plugin;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The folder to which test JVMs write their counts, one file each. It may hold other files too, or not exist. Each method throws
 * {@link PostageException} if the folder cannot be read or changed.
 */
public record CountsFolder(Path path) {
    /** A counts file, the marker of a JVM that has not written its file yet, or a file that is half written. */
    private static final Pattern WRITTEN_BY_AGENT = Pattern.compile(".*\\.counts(\\.owner|\\.\\d+\\.part)?");

    /** Whether no JVM has started with the agent since the folder was cleared. */
    public boolean isEmpty() throws PostageException {
        return files().isEmpty();
    }

    /** Deletes the counts of earlier builds, which would be added to the new ones. */
    public void clear() throws PostageException {
        for (Path file : files()) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new PostageException("Could not delete the old counts file " + file + ": " + e, e);
            }
        }
    }

    /** The value of the agent's option {@code out}. */
    String template() {
        return path.resolve("{pid}.counts").toString();
    }

    private List<Path> files() throws PostageException {
        if (!Files.isDirectory(path)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(path)) {
            return files.filter(file -> WRITTEN_BY_AGENT
                            .matcher(file.getFileName().toString())
                            .matches())
                    .toList();
        } catch (IOException e) {
            throw new PostageException("Could not read the folder " + path + ": " + e, e);
        }
    }
}
