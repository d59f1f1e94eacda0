package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarFile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The agent is what it is in any folder and under any name. */
@Tag("ci")
class RenamedJarIT {
    @TempDir
    private Path folder;

    /** Beside another agent it loads its own classes from its jar. */
    @Test
    void knowsItselfAndItsVersionBesideAnotherAgent() throws IOException {
        Path renamed = Files.createDirectories(folder.resolve("a b+c%20d")).resolve("counter.jar");
        Files.copy(ChildRun.AGENT, renamed);
        Path out = folder.resolve("run.counts");
        OtherAgentKind other = OtherAgentKind.BYTE_BUDDY;
        TestJdk jdk = TestJdk.tested();
        List<String> command = new ArrayList<>(Mode.FIRST_COMPILER.flags(jdk.feature()));
        command.add("-XX:+UseSerialGC");
        command.add(PinnedBase.flag(jdk));
        command.add(other.word(folder));
        command.add("-javaagent:" + renamed + "=out=" + out + ",pin=on,"
                + JdkCache.pinned(jdk, false).option());
        command.addAll(List.of("-cp", other.classPath(), other.program()));
        ChildJvm.Ended ended = ChildJvm.run(jdk, command, folder);
        assertThat(ended.exitCode()).as(ended.err()).isZero();
        assertThat(ended.out()).isEqualTo(other.printed());
        assertThat(CountsReader.read(out).fingerprint())
                .containsEntry("other.agents", other.jarName() + " (before)")
                .containsEntry("agent.version", version(renamed) + "+4");
    }

    private static String version(Path agent) throws IOException {
        try (JarFile jar = new JarFile(agent.toFile())) {
            return jar.getManifest().getMainAttributes().getValue("Implementation-Version");
        }
    }
}
