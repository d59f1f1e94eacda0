package dev.postage.report.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LockFileTest {

    @TempDir
    private Path folder;

    @Test
    void takesOverAnAbandonedLockAndLeavesNoFile() throws IOException {
        Path abandoned = Files.createFile(folder.resolve("main.txt.lock"));

        LockFile lock = LockFile.take(folder.resolve("main.txt"));
        assertThat(abandoned).exists();
        lock.close();

        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void leavesAUsersFileOfThatNameAlone() throws IOException {
        Path own = Files.writeString(folder.resolve("main.txt.lock"), "mine");

        assertThatThrownBy(() -> LockFile.take(folder.resolve("main.txt")))
                .hasMessageContaining(own + " is in the way");
        assertThat(own).hasContent("mine");
    }
}
