package dev.postage.report.files;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CacheFolderTest {
    private static final FileTime LONG_AGO = FileTime.fromMillis(0);

    @TempDir
    private Path folder;

    @Test
    void evictsTheOldestEntriesAndAbandonedPartialFiles() throws IOException {
        CacheFolder cache = new CacheFolder(folder, ".result");
        for (int i = 1; i <= 3; i++) {
            Files.setLastModifiedTime(Files.writeString(cache.entry("a" + i), "1234"), FileTime.fromMillis(i * 1000L));
        }
        Path abandoned = Files.setLastModifiedTime(Files.createFile(Path.of(cache.entry("b") + ".7.part")), LONG_AGO);
        Path beingWritten = Files.createFile(Path.of(cache.entry("b") + ".8.part"));

        cache.keepBytes(8);

        assertThat(cache.latest("")).containsExactly(cache.entry("a3"), cache.entry("a2"));
        assertThat(abandoned).doesNotExist();
        assertThat(beingWritten).exists();
    }

    @Test
    void deletesOnlyTheAgentsFilesFromAnEvictedFolder() throws IOException {
        CacheFolder cache = new CacheFolder(folder, "");
        for (String id : List.of("a", "b")) {
            Files.writeString(Files.createDirectory(cache.entry(id)).resolve("postage-classes-1"), "POSTAGEY");
        }
        Files.writeString(cache.entry("b").resolve("postage-classes-2"), "first class");

        cache.keepLatest("", 0);

        assertThat(cache.entry("a")).doesNotExist();
        assertThat(cache.entry("b").toFile().list()).containsExactly("postage-classes-2");
    }
}
