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
    int MOST_LINKS = 40;

    /** Folders whose entries are what a process has open: to replace one of them would reach nobody. */
    Pattern OPENED = Pattern.compile("/proc/.*/fd|/dev/fd");

    /**
     * A regular file, or nothing yet.
     *
     * @param path without links
     */
    record File(Path path) implements OutputTarget {}

    /** A device, a pipe, or what a process has open. */
    record Stream() implements OutputTarget {}

    /**
     * Follows links, also one that leads to nothing yet.
     *
     * @throws IOException when a link cannot be read, or when links lead to each other
     */
    static OutputTarget of(Path name) throws IOException {
        Path path = name.toAbsolutePath();
        for (int links = 0; !isOpened(path); links++) {
            if (!Files.isSymbolicLink(path)) {
                boolean replaceable = Files.isRegularFile(path) || Files.notExists(path, LinkOption.NOFOLLOW_LINKS);
                return replaceable ? new File(path) : new Stream();
            }
            if (links == MOST_LINKS) {
                throw new FileSystemLoopException(name.toString());
            }
            path = path.resolveSibling(Files.readSymbolicLink(path));
        }
        return new Stream();
    }

    private static boolean isOpened(Path path) throws IOException {
        Path folder = path.getParent();
        return folder != null
                && Files.isDirectory(folder)
                && OPENED.matcher(folder.toRealPath().toString()).matches();
    }
}
