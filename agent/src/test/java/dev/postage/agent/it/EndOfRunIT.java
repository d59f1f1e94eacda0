package dev.postage.agent.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.Mark;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ThreadCounts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** However a run ends, its counts file is complete or not there, and the ending is the program's own. */
@Tag("ci")
class EndOfRunIT {
    private static final int TERMINATED = 128 + 15;
    private static final int KILLED = 128 + 9;
    private static final long TIME_LIMIT_SECONDS = 60;

    /** The second one would spend more on the short run than it saves. */
    private static final List<String> ONE_COMPILER = List.of("-XX:TieredStopAtLevel=1");

    private final TestJdk jdk = TestJdk.tested();

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @ParameterizedTest(name = "{0}")
    @CsvSource({"return, 0", "exit, 3", "interrupted, 5", "no properties, 0", "throwing properties, 0"})
    void writesTheFileAndKeepsTheExitCode(String way, int exitCode) throws Exception {
        assertThat(run(way, Process::pid)).isEqualTo(exitCode);

        assertComplete(CountsReader.read(countsFile()));
    }

    @Tag("each-jdk")
    @Test
    void writesTheFileWhenTerminated() throws Exception {
        assertThat(run("wait", Process::destroy)).isEqualTo(TERMINATED);

        assertComplete(CountsReader.read(countsFile()));
    }

    @Test
    void leavesNoFileWhenKilled() throws Exception {
        assertThat(run("wait", Process::destroyForcibly)).isEqualTo(KILLED);

        assertThat(countsFile()).doesNotExist();
    }

    @Test
    void leavesNoFileWhenHalted() throws Exception {
        assertThat(run("halt", Process::pid)).isEqualTo(4);

        assertThat(countsFile()).doesNotExist();
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({"full heap, 6", "full heap at return, 0", "heap full to the last byte at return, 0"})
    void saysThatTheHeapIsFull(String way, int exitCode) throws Exception {
        List<String> arguments = List.of(
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx24m",
                "-javaagent:" + ChildRun.AGENT + "=out=" + countsFile(),
                "-cp",
                ChildRun.programClassPath(),
                "dev.postage.agent.programs.EndingProgram",
                way);
        assertThat(start(arguments, Process::pid)).isEqualTo(exitCode);

        assertThat(countsFile()).doesNotExist();
        assertThat(Files.readString(errors()))
                .contains(countsFile() + " could not be written: ", "give the JVM a larger heap with -Xmx");
    }

    @Test
    void writesTheFileAndLeavesAnUncaughtExceptionAsItIs() throws Exception {
        // the one run that instruments and verifies the JDK's classes
        assertThat(start(program("throw").command(countsFile()), Process::pid)).isOne();
        assertComplete(CountsReader.read(countsFile()));
        String counted = Files.readString(errors());
        runUncounted();

        assertThat(counted).isEqualTo(Files.readString(errors())).contains("thrown by main");
    }

    private static void assertComplete(RawCounts counts) {
        assertThat(counts.fingerprint()).containsEntry("os.arch", System.getProperty("os.arch"));
        assertThat(counts.snapshots()).last().satisfies(last -> {
            assertThat(last.mark().kind()).isEqualTo(Mark.Kind.EXIT);
            assertThat(last.threads())
                    .filteredOn(thread -> thread.name().equals("main"))
                    .singleElement()
                    .extracting(ThreadCounts::instructions)
                    .satisfies(instructions -> assertThat(instructions).isPositive());
        });
    }

    private int run(String way, Consumer<Process> onceReady) throws Exception {
        return start(program(way).quick().command(countsFile()), onceReady);
    }

    private ChildRun program(String way) {
        return new ChildRun(jdk, ONE_COMPILER, List.of(), "dev.postage.agent.programs.EndingProgram", List.of(way));
    }

    private void runUncounted() throws Exception {
        List<String> arguments =
                List.of("-cp", ChildRun.programClassPath(), "dev.postage.agent.programs.EndingProgram", "throw");
        start(arguments, Process::pid);
    }

    private int start(List<String> arguments, Consumer<Process> onceReady) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(jdk.java().toString()));
        command.addAll(arguments);
        Process process =
                new ProcessBuilder(command).redirectError(errors().toFile()).start();
        try (BufferedReader out = process.inputReader()) {
            assertThat(out.readLine()).as(() -> "first line printed").isEqualTo("ready");
            onceReady.accept(process);
            assertThat(process.waitFor(TIME_LIMIT_SECONDS, TimeUnit.SECONDS)).isTrue();
            return process.exitValue();
        } finally {
            process.destroyForcibly();
        }
    }

    private Path countsFile() {
        return folder.resolve("run.counts");
    }

    private Path errors() {
        return folder.resolve("err.txt");
    }
}
