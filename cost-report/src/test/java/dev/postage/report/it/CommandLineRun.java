package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.Main;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The command line in a process of its own. */
final class CommandLineRun {
    private final Path folder;
    private final Process process;

    private CommandLineRun(Path folder, Process process) {
        this.folder = folder;
        this.process = process;
    }

    /** Starts it; temporary files go to a folder of that name beside the output. */
    static CommandLineRun start(Path folder, String... arguments) throws IOException {
        return start(folder, List.of(), arguments);
    }

    /** The same with a variable in its environment. */
    static CommandLineRun startWith(Path folder, String variable, String value, String... arguments)
            throws IOException {
        return start(folder, List.of(), Map.of(variable, value), arguments);
    }

    /** The same with more options for its JVM. */
    static CommandLineRun start(Path folder, List<String> options, String... arguments) throws IOException {
        return start(folder, options, Map.of(), arguments);
    }

    private static CommandLineRun start(
            Path folder, List<String> options, Map<String, String> variables, String... arguments) throws IOException {
        Path temporary = Files.createDirectories(folder.resolve("temporary"));
        List<String> words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-Djava.io.tmpdir=" + temporary));
        words.addAll(ReportingJvm.options());
        words.addAll(options);
        words.addAll(List.of("-cp", ReportingJvm.classPath(), Main.class.getName()));
        words.addAll(List.of(arguments));
        ProcessBuilder command = new ProcessBuilder(words)
                .directory(folder.toFile())
                .redirectOutput(folder.resolve("out").toFile())
                .redirectError(folder.resolve("err").toFile());
        command.environment().putAll(variables);
        // Reports of tests have no place in the summary of the job that runs them.
        command.environment()
                .put("GITHUB_STEP_SUMMARY", folder.resolve("summary.md").toString());
        return new CommandLineRun(folder, command.start());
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

    /** Waits for its end, and checks that it left no temporary file. */
    CommandLineRun ends(int expectedExit) throws Exception {
        assertThat(process.waitFor(5, TimeUnit.MINUTES)).isTrue();
        assertThat(process.exitValue()).as(this::printed).isEqualTo(expectedExit);
        assertThat(folder.resolve("temporary")).isEmptyDirectory();
        return this;
    }

    String out() throws IOException {
        return Files.readString(folder.resolve("out"));
    }

    String err() throws IOException {
        return Files.readString(folder.resolve("err"));
    }

    private String printed() {
        try {
            return "--- out\n" + out() + "--- err\n" + err();
        } catch (IOException e) {
            return e.toString();
        }
    }
}
