package dev.postage.agent.collect.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CountsFileLockTest {

    @TempDir
    private Path folder;

    @Test
    void avoidsTheFilesOfOtherJvmsWithTheSameProcessId() throws IOException {
        long pid = ProcessHandle.current().pid();
        Files.createFile(folder.resolve(pid + ".counts"));
        Path running = folder.resolve(pid + "-2.counts");
        assertThat(CountsFileLock.reserve(running)).isTrue();

        assertThat(CountsFileLock.reserve(running)).isFalse();
        assertThat(CountsFileLock.unusedName(folder.resolve("{pid}.counts").toString()))
                .isEqualTo(folder.resolve(pid + "-3.counts").toString());
    }

    @Test
    void createsAnyFolderButThePrivateOneOfACommand() {
        CountsFileLock.makeFolder(folder.resolve("postage-0123456789abcdef/run/1.counts"));
        CountsFileLock.makeFolder(folder.resolve("postage-counts-for-tests/run/1.counts"));

        assertThat(folder.toFile().list()).containsExactly("postage-counts-for-tests");
    }
}
