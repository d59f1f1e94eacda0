package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.Main;
import dev.postage.report.sample.Printed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The command line in a process of its own, for tests of its signals, streams, properties or inherited environment. */
final class CommandLineProcess {
    /** Those of the {@code postage} script. */
    static final List<String> FLAGS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    private final Path folder;
    private final Process process;

    private CommandLineProcess(Path folder, Process process) {
        this.folder = folder;
        this.process = process;
    }

    /** Starts it; temporary files go to a folder of that name beside the output. */
    static CommandLineProcess start(Path folder, String... arguments) throws IOException {
        return start(folder, List.of(), Map.of(), arguments);
    }

    /** The same with more options for its JVM, and more variables in its environment. */
    static CommandLineProcess start(
            Path folder, List<String> options, Map<String, String> variables, String... arguments) throws IOException {
        return startIn(folder, folder, options, variables, List.of(arguments));
    }

    /** The same in another directory than that of its output. */
    static CommandLineProcess startIn(
            Path directory, Path folder, List<String> options, Map<String, String> variables, List<String> arguments)
            throws IOException {
        Path temporary = Files.createDirectories(folder.resolve("temporary"));
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Djava.io.tmpdir=" + temporary));
        words.addAll(FLAGS);
        words.addAll(options);
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
        words.addAll(arguments);
        ProcessBuilder command = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        CommandLineRun.leaveBuildServer(command.environment());
        command.environment().putAll(variables);
        // Reports of tests have no place in the summary of the job that runs them.
        command.environment()
                .put("GITHUB_STEP_SUMMARY", folder.resolve("summary.md").toString());
        return new CommandLineProcess(folder, command.start());
    }

    Process process() {
        return process;
    }

    /** The JVMs it has started, without the shells that wait for its sudden end. */
    List<ProcessHandle> jvms() {
        return process.descendants()
                .filter(each -> each.info().command().orElse("").endsWith("java"))
                .toList();
    }

    /** Waits for its end, and checks its exit code and that it left no temporary file. */
    CommandLineRun ends(int expected) throws IOException, InterruptedException {
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        CommandLineRun run =
                new CommandLineRun(process.exitValue(), Files.readString(folder.resolve("out")), err()).ends(expected);
        assertThat(folder.resolve("temporary")).isEmptyDirectory();
        return run;
    }

    /** Its standard output so far. */
    String out() throws IOException {
        return Printed.unwrapped(Files.readString(folder.resolve("out")));
    }

    /** Its standard error so far. */
    String err() throws IOException {
        return Printed.unwrapped(Files.readString(folder.resolve("err")));
    }
}
