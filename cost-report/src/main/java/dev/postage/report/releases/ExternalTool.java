package dev.postage.report.releases;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A program of the user's that helps to build another: Maven, Gradle, Git, a compiler, a shell.
 *
 * @param directory where it runs
 * @param variables of its environment, beside those that the command has
 * @param missing what is to be said when it cannot be started
 */
public record ExternalTool(Path directory, Map<String, String> variables, String missing) {

    public ExternalTool {
        variables = Map.copyOf(variables);
    }

    /**
     * How it ended.
     *
     * @param exitCode 0 when all went well
     * @param text all that it printed
     */
    public record Result(int exitCode, String text) {
        private static final int SUMMARY_LINES = 3;

        /** The exit code and the first lines of output, on one line. */
        String summary() {
            return "exit code " + exitCode
                    + text.lines()
                            .filter(line -> !line.isBlank())
                            .limit(SUMMARY_LINES)
                            .map(line -> ": " + line.strip())
                            .collect(Collectors.joining());
        }
    }

    /**
     * Runs it to its end, without input.
     *
     * @throws LaunchException when it cannot be started, or was cut off
     */
    public Result run(List<String> command, Cleanup cleanup) throws LaunchException, InterruptedException {
        try (Cleanup.Held<Process> held = cleanup.hold(() -> started(command), Process::destroy)) {
            Process process = held.value();
            process.getOutputStream().close();
            String text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Result(process.waitFor(), text);
        } catch (IOException e) {
            throw new LaunchException(command.get(0) + " was cut off: " + e.getMessage());
        }
    }

    private Process started(List<String> command) throws LaunchException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(variables);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new LaunchException(missing);
        }
    }
}
