package dev.postage.report.files;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** What an output path refers to: a file that can be replaced, or a stream that can only be written to. */
sealed interface OutputTarget {
    /** As many as Linux follows. */
    int MAX_LINKS = 40;

    /** Folders that list the open descriptors of a process. Replacing such an entry would reach no reader. */
    Pattern DESCRIPTOR_FOLDER = Pattern.compile("/proc/.*/fd|/dev/fd");

    /**
     * A regular file, which need not exist yet.
     *
     * @param path with symbolic links resolved
     */
    record File(Path path) implements OutputTarget {}

    /** A device, a pipe or an open descriptor. */
    record Stream() implements OutputTarget {}

    /**
     * Follows symbolic links, even dangling ones.
     *
     * @throws IOException if a link cannot be read or links form a loop
     */
    static OutputTarget of(Path name) throws IOException {
        Path path = name.toAbsolutePath();
        for (int links = 0; !isDescriptor(path); links++) {
            if (!Files.isSymbolicLink(path)) {
                boolean replaceable = Files.isRegularFile(path) || Files.notExists(path, LinkOption.NOFOLLOW_LINKS);
                return replaceable ? new File(path) : new Stream();
            }
            if (links == MAX_LINKS) {
                throw new FileSystemLoopException(name.toString());
            }
            path = path.resolveSibling(Files.readSymbolicLink(path));
        }
        return new Stream();
    }

    private static boolean isDescriptor(Path path) throws IOException {
        Path folder = path.getParent();
        return folder != null
                && Files.isDirectory(folder)
                && DESCRIPTOR_FOLDER.matcher(folder.toRealPath().toString()).matches();
    }
}
