package dev.postage.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
        Path cache = Files.writeString(preparedCache(""), "POSTAGEY");
        Path foreign = Files.writeString(cache.resolveSibling("school.classes"), "1a, 1b");
        assertThat(preparedCache("")).isEqualTo(cache).exists();

        Path withTree = preparedCache("tree=on");
        Files.writeString(folder.resolve("postage.jar"), "another version");
        Path ofOtherAgent = preparedCache("");
        Files.writeString(folder.resolve("release"), "JAVA_VERSION=\"21\"");
        assertThat(List.of(cache, withTree, ofOtherAgent, preparedCache(""))).doesNotHaveDuplicates();
        assertThat(cache).doesNotExist();
        assertThat(foreign).exists();
    }

    @Test
    void attachesACopyOfAJarWhosePathHasAnEqualsSign() throws Exception {
        Path workspace = Files.createDirectory(folder.resolve("jdk=17"));
        Path jar = Files.writeString(workspace.resolve("postage.jar"), "agent");
        TestAgent agent = new TestAgent(jar, folder, new CountsFolder(workspace), workspace.resolve("cache"), "");
        agent.prepare();
        assertThat(Path.of(agent.argument().replaceFirst("-javaagent:([^=]*)=.*", "$1")))
                .hasContent("agent");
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
        Files.writeString(folder.resolve("fork.counts"), "\u008fPOSTAGE", StandardCharsets.ISO_8859_1);
        Files.writeString(folder.resolve("3.counts.owner"), "3 1700000000000");
        Files.writeString(folder.resolve("2024.counts"), "apples 3");
        Files.writeString(folder.resolve("2024.counts.owner"), "Ann");

        new CountsFolder(folder).clear();
        assertThat(folder.toFile().list())
                .containsExactlyInAnyOrder("scenarios.json", "2024.counts", "2024.counts.owner");
    }

    @Test
    void tellsResultsFromOtherJsonFiles() throws Exception {
        Files.writeString(folder.resolve("scenarios.json"), "{\r\n  \"schema\" : 1,\r\n  \"exitCode\" : 3");
        Files.writeString(folder.resolve("coverage.json"), "{\"schema\": 1, \"lines\": 80}");

        GeneratedFiles.RESULT.deleteIn(folder);

        assertThat(folder.toFile().list()).containsExactly("coverage.json");
    }

    @Test
    void replacesOnlyItsOwnDescriptionOfTheBuild() throws Exception {
        BuildDescription build =
                new BuildDescription(folder.toFile(), folder.toFile(), List.of(), List.of(), List.of(), List.of());
        CountsFolder counts = new CountsFolder(folder);
        build.writeTo(counts);
        build.writeTo(counts);
        Path foreign = Files.writeString(folder.resolve("build-folders.tsv"), "module\towner\nshop\tAnn");

        assertThatThrownBy(() -> build.writeTo(counts)).hasMessageContaining("Postage did not write it");
        assertThat(foreign).hasContent("module\towner\nshop\tAnn");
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
