package dev.postage.report.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AgentPathTest {
    @TempDir
    private Path folder;

    @Test
    void copiesAnAgentOnceAndOnlyIfItsPathHasAnEqualsSign() throws Exception {
        Path jar = Files.writeString(
                Files.createDirectory(folder.resolve("jdk=17")).resolve("a=b.jar"), "agent");
        Path copy = AgentPath.loadable(jar);

        assertThat(copy.toString()).doesNotContain("=");
        assertThat(copy).hasContent("agent").isEqualTo(AgentPath.loadable(jar)).isEqualTo(AgentPath.loadable(copy));
    }

    @Test
    void namesTheCauseIfItCannotCopy() {
        assertThatThrownBy(() -> AgentPath.loadable(folder.resolve("a=b.jar"))).hasMessageContaining("contains '='");
    }
}
