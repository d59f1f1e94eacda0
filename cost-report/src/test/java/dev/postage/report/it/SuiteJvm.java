package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.AgentJar;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs a program with the agent, as a user's build runs its tests. */
final class SuiteJvm {
    private SuiteJvm() {}

    /** Leaves {@code NAME.counts} in the folder, and the program's output in {@code NAME.txt}. */
    static void run(Path folder, String name, String agentOptions, List<String> arguments) throws Exception {
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-javaagent:" + AgentJar.find() + "=out=" + name + ".counts,woven=cache," + agentOptions));
        words.addAll(arguments);
        Path log = folder.resolve(name + ".txt");
        Process process = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(Files.readString(log)).isZero();
    }
}
