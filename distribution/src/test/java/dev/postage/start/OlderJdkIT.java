package dev.postage.start;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts {@code postage.jar} on a JDK that is too old to run it. */
@Tag("ci")
final class OlderJdkIT {
    private static final String PROGRAM = """
            public class Greeter {
                public static void main(String[] arguments) {
                    System.out.println("Java " + Runtime.version().feature() + " got " + arguments[1]);
                }
            }
            """;

    @TempDir
    private Path folder;

    @BeforeEach
    void compile() throws IOException {
        String source =
                Files.writeString(folder.resolve("Greeter.java"), PROGRAM).toString();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", source))
                .isZero();
    }

    @Test
    void measuresOnTheJdkThatItWasStartedWith() throws Exception {
        ProcessBuilder command = onJava17(
                "count",
                "--show-output",
                "--varies",
                "--no-lines",
                "--at",
                "1,2",
                "--",
                "-cp",
                ".",
                "Greeter",
                "{n}",
                "a+b \"100%\" *");
        // JDK 25 refuses both
        command.environment().put("JAVA_TOOL_OPTIONS", "-XX:-UseBiasedLocking -Djava.security.manager=allow");

        assertThat(printedBy(command, 0)).contains("Java 17 got a+b \"100%\" *").doesNotContain("Java 25 got");
    }

    @Test
    void findsItsOwnJdkOnThePathAndPassesOnTheExitCode() throws Exception {
        ProcessBuilder command = onJava17("no-such-command");
        command.environment().put("PATH", command.environment().remove("POSTAGE_JAVA_HOME") + "/bin");

        assertThat(printedBy(command, 2)).contains("no-such-command");
    }

    @Test
    void saysInOneSentenceWhatToInstall() throws Exception {
        ProcessBuilder command = onJava17("--version");
        command.environment().remove("POSTAGE_JAVA_HOME");
        command.environment().put("PATH", folder.toString());

        assertThat(printedBy(command, 1))
                .contains("install a JDK 25", "POSTAGE_JAVA_HOME")
                .hasLineCount(1);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void readsAndWritesTheDescriptorsThatAShellOpens() throws Exception {
        ProcessBuilder command = onJava17("amqp", "inspect", "--json", "--hex-lines");
        command.command().addAll(0, List.of("bash", "-c", "\"$@\" <(echo 005375a00161)", "bash"));
        assertThat(printedBy(command, 0)).startsWith("{\"ok\":true,");

        String stored = Path.of("../cost-report/src/test/resources/report/stored.json")
                .toAbsolutePath()
                .toString();
        command = onJava17("report", stored, "--output=/dev/fd/3");
        command.command().addAll(0, List.of("bash", "-c", "\"$@\" 3>page", "bash"));
        // the exit code is that of the stored result
        printedBy(command, 1);
        assertThat(folder.resolve("page")).content().contains("<html");
    }

    /** The shell stands for the JVM of a {@code @MessageCost} test. */
    @ParameterizedTest
    @ValueSource(strings = {"stop the launcher", "kill the launcher", "kill the shell"})
    @EnabledOnOs(OS.LINUX)
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void theSecondJvmEndsWithWhatStartedIt(String action) throws Exception {
        ProcessBuilder command = onJava17("test-method");
        command.command().addAll(0, List.of("bash", "-c", "\"$@\"; exit", "bash"));
        // The command waits for its input, which another process holds open.
        List<Process> pipeline = ProcessBuilder.startPipeline(List.of(new ProcessBuilder("cat"), command));
        try {
            Process shell = pipeline.getLast();
            ProcessHandle second = awaitThread(shell, "tests");
            ProcessHandle launcher = second.parent().orElseThrow();

            switch (action) {
                case "stop the launcher" -> launcher.destroy();
                case "kill the launcher" -> launcher.destroyForcibly();
                default -> shell.toHandle().destroyForcibly();
            }

            assertThat(shell.waitFor()).isEqualTo(action.startsWith("stop") ? 143 : 137);
            assertThat(second.onExit().get().isAlive()).isFalse();
        } finally {
            pipeline.forEach(Process::destroyForcibly);
        }
    }

    /** Waits for a process below this one to have a thread with this name. */
    private static ProcessHandle awaitThread(Process root, String name) throws Exception {
        while (root.isAlive()) {
            for (ProcessHandle process : root.descendants().toList()) {
                Process search = new ProcessBuilder(
                                "bash", "-c", "grep -qsx $0 /proc/$1/task/*/comm", name, Long.toString(process.pid()))
                        .start();
                if (search.waitFor() == 0) {
                    return process;
                }
            }
            Thread.sleep(100);
        }
        throw new AssertionError(root.inputReader().readAllAsString());
    }

    private ProcessBuilder onJava17(String... arguments) throws IOException {
        List<String> words = new ArrayList<>(List.of(
                InstalledJdk.home(17).resolve("bin/java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-jar",
                PostageJar.BUILT.toAbsolutePath().toString()));
        words.addAll(List.of(arguments));
        ProcessBuilder command =
                new ProcessBuilder(words).directory(folder.toFile()).redirectErrorStream(true);
        command.environment().remove("JAVA_HOME");
        command.environment().put("POSTAGE_JAVA_HOME", System.getProperty("java.home"));
        return command;
    }

    private static String printedBy(ProcessBuilder command, int exitCode) throws Exception {
        Process process = command.start();
        String printed = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(printed).isEqualTo(exitCode);
        return printed;
    }
}
