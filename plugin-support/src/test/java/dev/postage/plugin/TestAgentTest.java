package dev.postage.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TestAgentTest {
    @TempDir
    private Path folder;

    @Test
    void keepsTheClassCacheOnlyForTheSameAgentJdkAndOptions() throws Exception {
        Path cache = Files.createFile(preparedCache(""));
        assertThat(preparedCache("")).isEqualTo(cache).exists();

        Path withTree = preparedCache("tree=on");
        Files.writeString(folder.resolve("postage.jar"), "another version");
        Path ofOtherAgent = preparedCache("");
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"21\"");
        assertThat(List.of(cache, withTree, ofOtherAgent, preparedCache(""))).doesNotHaveDuplicates();
        assertThat(cache).doesNotExist();
    }

    @Test
    void refusesAJdkOnWhichTheAgentCannotRun() throws IOException {
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"11.0.2\"");
        assertThatThrownBy(agent("")::prepare).hasMessageStartingWith("The tests run on Java 11, but");
    }

    @Test
    void clearsOnlyWhatTheAgentWrote() throws Exception {
        for (String name : List.of("1.counts", "2.counts.owner", "2.counts.2.part", "scenarios.json")) {
            Files.createFile(folder.resolve(name));
        }
        new CountsFolder(folder).clear();
        assertThat(folder.toFile().list()).containsExactly("scenarios.json");
    }

    private Path preparedCache(String options) throws PostageException {
        TestAgent agent = agent(options);
        agent.prepare();
        return Path.of(agent.argument().replaceFirst(".*,woven=([^,]*).*", "$1"));
    }

    private TestAgent agent(String options) {
        return new TestAgent(
                folder.resolve("postage.jar"), folder, new CountsFolder(folder), folder.resolve("cache"), options);
    }
}
