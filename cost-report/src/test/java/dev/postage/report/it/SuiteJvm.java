package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.TestedJava;
import dev.postage.report.measure.runner.ResultCache;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** Runs a program with the agent, as a user's build runs its tests. */
final class SuiteJvm {
    private SuiteJvm() {}

    /** Compiles a program that may use JUnit's annotations. It runs without JUnit, by calling its own tests. */
    static void compile(Path classes, Map<String, String> sources) throws IOException {
        Sources.compile(classes, System.getProperty("java.class.path"), sources);
    }

    /**
     * The agent's option for the class cache that all these JVMs share. It has a file for each set of {@code test}
     * options, so a program starts faster if it marks its tests with JUnit's annotation instead. Their class
     * then counts as test code, unless it is in {@code target/classes}.
     */
    static String classCache() throws IOException {
        Path cache = new ResultCache(System.getenv()).root().orElse(Path.of("target"));
        return "woven=" + Files.createDirectories(cache.resolve("suite-jvms").toAbsolutePath());
    }

    /**
     * Leaves {@code NAME.counts} in the folder, and the program's output in {@code NAME.txt}.
     *
     * @param agentOptions separated by commas; may be empty
     */
    static void run(Path folder, String name, String agentOptions, List<String> arguments) throws Exception {
        String options = "out=" + name + ".counts," + classCache() + (agentOptions.isEmpty() ? "" : "," + agentOptions);
        List<String> words = new ArrayList<>();
        words.add(TestedJava.home().resolve("bin/java").toString());
        words.addAll(CommandLineProcess.FLAGS);
        words.add("-javaagent:" + AgentJar.find() + "=" + options);
        words.addAll(arguments);
        Path log = folder.resolve(name + ".txt");
        Process process = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
