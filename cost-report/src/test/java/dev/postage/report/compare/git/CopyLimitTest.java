package dev.postage.report.compare.git;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.launch.LaunchException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CopyLimitTest {
    private static final CopyLimit LIMIT = new CopyLimit(3, 1);

    @TempDir
    private Path folder;

    @Test
    void admitsExactlyTheLimitAndCountsNeitherLeftOutFilesNorTheTargetsOfLinks() throws Exception {
        GitShell.run(folder, "mkdir src && truncate -s 1M src/a && truncate -s 9M big && ln -s big link");

        assertThat(LIMIT.list(folder, path -> !path.endsWith("big")))
                .containsExactly(folder, folder.resolve("link"), folder.resolve("src"), folder.resolve("src/a"));
    }

    @Test
    void refusesOneByteMore() throws Exception {
        GitShell.run(folder, "truncate -s 1M a && echo >b");

        assertThatThrownBy(() -> LIMIT.list(folder, path -> true))
                .isInstanceOf(LaunchException.class)
                .hasMessageStartingWith(folder + " has more than 1 MB of files");
    }

    @Test
    void stopsAtTheFirstEntryTooMany() throws Exception {
        GitShell.run(folder, "mkdir a b && touch $(seq -f a/%g 50) $(seq -f b/%g 50)");
        List<Path> seen = new ArrayList<>();

        assertThatThrownBy(() -> LIMIT.list(folder, seen::add)).hasMessageContaining("more than 3 files and folders");
        assertThat(seen).hasSize(4);
    }
}
