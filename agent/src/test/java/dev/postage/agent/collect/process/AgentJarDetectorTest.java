package dev.postage.agent.collect.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.instrument.Instrumentation;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an agent is follows from its jar, never from the jar's name. */
class AgentJarDetectorTest {
    @TempDir
    private Path folder;

    @Test
    void knowsItselfUnderAnyName() throws IOException {
        assertThat(AgentJarDetector.is(jar("postage.jar", "dev.postage.agent.CostAgent")))
                .isTrue();
        assertThat(AgentJarDetector.is(jar("my cost+count%20er", "dev.postage.agent.CostAgent")))
                .isTrue();
    }

    @Test
    void takesNoOtherJarForItself() throws IOException {
        assertThat(AgentJarDetector.is(jar("postage-agent.jar", "org.example.Agent")))
                .isFalse();
        assertThat(AgentJarDetector.is(jar("postage.jar", "dev.postage.agent.programs.OtherAgent")))
                .isFalse();
        assertThat(AgentJarDetector.is(folder.resolve("missing.jar").toString()))
                .isFalse();
        assertThat(AgentJarDetector.is(
                        Files.writeString(folder.resolve("text.jar"), "text").toString()))
                .isFalse();
    }

    @Test
    void recognisesJacocoByItsManifest() throws IOException {
        String renamed = "-javaagent:" + jar("coverage.jar", "org.jacoco.agent.rt.internal_29a6edd.PreMain");
        assertThat(OtherAgents.isJacoco(renamed + "=destfile=a.exec")).isTrue();
        assertThat(OtherAgents.isJacoco("-javaagent:" + jar("jacoco.jar", "org.example.Agent")))
                .isFalse();
    }

    @Test
    void namesTheOthersWithTheirPlaces() throws IOException {
        String own = "-javaagent:" + jar("renamed.jar", "dev.postage.agent.CostAgent") + "=out=postage-agent.jar";
        String first = "-javaagent:" + jar("postage-agent.jar", "org.example.Agent") + "=own=" + folder;
        String last = "-javaagent:" + jar("last.jar", "org.example.Agent");
        SortedMap<String, String> entries = new TreeMap<>();
        OtherAgents.describe(
                List.of(first, "-Dname=value", own, last, "-agentlib:jdwp=transport=dt_socket"), unused(), entries);
        assertThat(entries)
                .containsExactlyInAnyOrderEntriesOf(Map.of(
                        "other.agents",
                        "postage-agent.jar (before), last.jar (after), jdwp (native)",
                        "other.agents.arguments",
                        first.replace("own=" + folder, "***") + " " + last + " -agentlib:jdwp=***"));
    }

    /** It is asked for agents that joined later alone. */
    private static Instrumentation unused() {
        return (Instrumentation) Proxy.newProxyInstance(
                AgentJarDetectorTest.class.getClassLoader(),
                new Class<?>[] {Instrumentation.class},
                (vm, method, arguments) -> {
                    throw new AssertionError(method);
                });
    }

    private String jar(String name, String entry) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().putValue("Premain-Class", entry);
        Path jar = folder.resolve(name);
        try (OutputStream octets = Files.newOutputStream(jar)) {
            new JarOutputStream(octets, manifest).close();
        }
        return jar.toString();
    }
}
