package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where the agent cannot start, the JVM ends before the program begins, and a sentence says why and what to do. */
@Tag("ci")
class StartIT {
    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void namesTheModuleThatIsMissing() {
        ChildJvm.Ended ended = ended("--limit-modules", "java.base");
        assertThat(ended.exitCode()).isOne();
        assertThat(ended.out()).isEmpty();
        assertThat(ended.err())
                .isEqualTo("postage agent: the module jdk.management is missing: add it to the JVM's"
                        + " --limit-modules, or use a runtime that has it\n");
    }

    @Tag("each-jdk")
    @Test
    void startsWithTheModuleAdded() {
        ChildJvm.Ended ended = ended("--limit-modules", "java.base,jdk.management");
        assertThat(ended.err()).isEmpty();
        assertThat(ended.out()).isEqualTo("ready\n");
        assertThat(folder.resolve("run.counts")).isNotEmptyFile();
    }

    /** JDK 24 and later have none. */
    @Tag("each-jdk")
    @Tag("not-on-25")
    @Tag("not-on-27")
    @Test
    void saysThatASecurityManagerDeniesIt() {
        ChildJvm.Ended ended = ended("-Djava.security.manager");
        assertThat(ended.exitCode()).isNotZero();
        assertThat(ended.out()).doesNotContain("ready");
        assertThat(ended.err())
                .contains("postage agent: blocked by the security manager: access denied")
                .contains("Grant java.security.AllPermission to the agent's jar, or run the program without a security"
                        + " manager\n");
    }

    @Test
    void saysThatTheHeapIsTooSmallForIt() {
        ChildJvm.Ended ended = ended("-Xmx8m");
        assertThat(ended.exitCode()).isOne();
        assertThat(ended.out()).isEmpty();
        assertThat(ended.err()).contains("postage agent: could not start: java.lang.OutOfMemoryError");
    }

    /** The JVM only uses a cache that was created with the module that an agent adds. */
    @Tag("ci")
    @Test
    void refusesAnAotCacheOnlyIfItsClassesAreLinkedInAdvance() {
        String linked = "-XX:AOTCache=" + aotCache("linked.aot", "-XX:+AOTClassLinking");
        ChildJvm.Ended refused = ended(linked);
        assertThat(refused.exitCode()).isOne();
        assertThat(refused.out()).doesNotContain("ready");
        assertThat(refused.err()).contains("postage agent: ", "without -XX:AOTCache");

        String unlinked = "-XX:AOTCache=" + aotCache("unlinked.aot", "-XX:-AOTClassLinking");
        assertThat(ended("-XX:AOTMode=on", unlinked).out()).contains("ready");
        assertThat(folder.resolve("run.counts")).isNotEmptyFile();
    }

    private Path aotCache(String name, String linking) {
        Path cache = folder.resolve(name);
        List<String> command =
                List.of("-XX:AOTCacheOutput=" + cache, linking, "--add-modules", "java.instrument", "--list-modules");
        assertThat(ChildJvm.run(jdk, command, folder).exitCode()).isZero();
        return cache;
    }

    private ChildJvm.Ended ended(String... flags) {
        List<String> command = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:-CreateCoredumpOnCrash"));
        command.add("-XX:+ErrorFileToStderr");
        command.addAll(List.of(flags));
        command.add("-javaagent:" + ChildRun.AGENT + "=out=" + folder.resolve("run.counts"));
        command.addAll(
                List.of("-cp", ChildRun.programClassPath(), "dev.postage.agent.programs.EndingProgram", "return"));
        return ChildJvm.run(jdk, command, folder);
    }
}
