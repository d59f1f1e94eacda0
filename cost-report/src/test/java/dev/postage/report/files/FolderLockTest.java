package dev.postage.report.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FolderLockTest {
    @TempDir
    private Path folder;

    @Test
    void aFolderIsAbandonedOnceItsLockIsReleased() throws IOException {
        FolderLock lock = FolderLock.take(folder);
        assertThat(FolderLock.isAbandoned(folder)).isFalse();
        lock.close();
        assertThat(FolderLock.isAbandoned(folder)).isTrue();
    }

    @Test
    void leavesAFolderToTheThreadThatIsAlreadyCheckingIt() throws IOException {
        FolderLock.take(folder).close();
        try (FileChannel checking = FileChannel.open(folder.resolve("in-use"), StandardOpenOption.WRITE)) {
            checking.lock();
            assertThat(FolderLock.isAbandoned(folder)).isFalse();
        }
    }
}
