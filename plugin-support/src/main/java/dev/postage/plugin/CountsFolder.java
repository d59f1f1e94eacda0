package dev.postage.plugin;

import java.nio.file.Path;

/**
 * The folder to which test JVMs write their counts, one file each. It may hold other files too, or not exist. Each method throws
 * {@link PostageException} if the folder cannot be read or changed.
 */
public record CountsFolder(Path path) {

    /** Whether no JVM has started with the agent since the folder was cleared. */
    public boolean isEmpty() throws PostageException {
        return GeneratedFiles.COUNTS.in(path).isEmpty()
                && GeneratedFiles.OWNER.in(path).isEmpty();
    }

    /** Deletes the counts of earlier builds, which would be added to the new ones. */
    public void clear() throws PostageException {
        GeneratedFiles.COUNTS.deleteIn(path);
        GeneratedFiles.OWNER.deleteIn(path);
    }

    /** The value of the agent's option {@code out}. */
    String template() {
        return path.resolve("{pid}.counts").toString();
    }
}
