package dev.postage.report.files;

import java.io.IOException;
import java.nio.file.FileSystemLoopException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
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
     * @throws IOException if a link cannot be read, if links form a loop, or if a descriptor is only open for reading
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
        // Linux would open such a descriptor's file again for writing, and it may be one of the JDK's own
        if (Files.isSymbolicLink(path)
                && !Files.getPosixFilePermissions(path, LinkOption.NOFOLLOW_LINKS)
                        .contains(PosixFilePermission.OWNER_WRITE)) {
            throw notOpen(name);
        }
        return new Stream();
    }

    /** The error for a stream that cannot be written to. */
    static IOException notOpen(Path name) {
        return new IOException(name + " is not open for writing. Check the redirection, or give a file name");
    }

    private static boolean isDescriptor(Path path) throws IOException {
        Path folder = path.getParent();
        return folder != null
                && Files.isDirectory(folder)
                && DESCRIPTOR_FOLDER.matcher(folder.toRealPath().toString()).matches();
    }
}
