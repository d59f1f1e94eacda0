package dev.postage.report.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * Creates folders that only their owner can read. Without POSIX permissions, as on Windows, a folder inherits those of
 * its parent, which there belongs to the user.
 */
public final class PrivateFolder {
    private static final FileAttribute<?> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"));

    private PrivateFolder() {}

    /**
     * Creates a new folder.
     *
     * @throws IOException if it exists or cannot be created
     */
    public static Path make(Path folder) throws IOException {
        return Files.createDirectory(folder, attributes(folder));
    }

    /**
     * Creates a folder and its missing parents.
     *
     * @throws IOException if one cannot be created
     */
    public static Path makeAll(Path folder) throws IOException {
        return Files.createDirectories(folder, attributes(folder));
    }

    private static FileAttribute<?>[] attributes(Path folder) {
        return folder.getFileSystem().supportedFileAttributeViews().contains("posix")
                ? new FileAttribute<?>[] {OWNER_ONLY}
                : new FileAttribute<?>[0];
    }
}
