package dev.postage.report.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PrivateFolderTest {
    @TempDir
    private Path folder;

    @Test
    void onlyItsOwnerMayRead() throws IOException {
        Path made = PrivateFolder.make(folder.resolve("one"));
        Path within = PrivateFolder.makeAll(folder.resolve("two").resolve("three"));
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(made)))
                .isEqualTo("rwx------");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(within.getParent())))
                .isEqualTo("rwx------");
    }

    /** The JDK's file system in a zip file has none, like that of Windows. */
    @Test
    void worksWithoutPosixPermissions() throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(folder.resolve("a.zip"), Map.of("create", "true"))) {
            assertThat(zip.supportedFileAttributeViews()).doesNotContain("posix");
            assertThat(PrivateFolder.make(zip.getPath("one"))).isDirectory();
            assertThat(PrivateFolder.makeAll(zip.getPath("two", "three"))).isDirectory();
        }
    }
}
