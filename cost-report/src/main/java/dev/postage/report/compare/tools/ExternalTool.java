package dev.postage.report.compare.tools;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import dev.postage.report.launch.process.ToolProcess;
import dev.postage.report.launch.process.WindowsArguments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs one of the user's own tools, such as Maven, Gradle, Git, javac or a shell.
 *
 * @param directory where it runs
 * @param variables added to the environment that it inherits
 * @param missing the error message if it cannot be started
 */
public record ExternalTool(Path directory, Map<String, String> variables, String missing) {

    /** The variables that tie Git to one repository or command. Git sets them for its hooks, aliases and rebases. */
    public static final Pattern GIT_VARIABLE = Pattern.compile(
            "GIT_(DIR|COMMON_DIR|(IMPLICIT_)?WORK_TREE|NAMESPACE"
                    + "|(INDEX|GRAFT|SHALLOW)_FILE|OBJECT_DIRECTORY|ALTERNATE_OBJECT_DIRECTORIES|QUARANTINE_PATH"
                    + "|CONFIG(_PARAMETERS|_COUNT)?|NO_REPLACE_OBJECTS|REPLACE_REF_BASE|(INTERNAL_SUPER_)?PREFIX|.*_PATHSPECS)");

    public ExternalTool {
        variables = Map.copyOf(variables);
    }

    /**
     * The exit code and output of a tool.
     *
     * @param exitCode 0 on success
     * @param text standard output and standard error together
     */
    public record Output(int exitCode, String text) {
        private static final int SUMMARY_LINES = 3;

        /** The exit code and the first lines of output, on one line. */
        public String summary() {
            return "exit code " + exitCode
                    + text.lines()
                            .filter(line -> !line.isBlank() && !line.startsWith("Picked up "))
                            .limit(SUMMARY_LINES)
                            .map(line -> ": " + line.strip())
                            .collect(Collectors.joining());
        }
    }

    /**
     * Runs it to its end, without input. A daemon that it starts can serve later runs, and ends with the command.
     *
     * @throws LaunchException if it cannot be started, or its output cannot be read
     */
    public Output run(List<String> command, Cleanup cleanup) throws LaunchException, InterruptedException {
        ProcessBuilder builder = builder(command).redirectErrorStream(true);
        // in a Git hook, these would make a build or a test that runs Git work on the user's repository
        builder.environment().keySet().removeIf(GIT_VARIABLE.asMatchPredicate());
        return run(builder, cleanup);
    }

    private Output run(ProcessBuilder builder, Cleanup cleanup) throws LaunchException, InterruptedException {
        Cleanup.Held<ToolProcess> held = cleanup.hold(() -> new ToolProcess(started(builder)), ToolProcess::close);
        boolean hasDaemon = false;
        try {
            String text = new String(held.value().await(), StandardCharsets.UTF_8);
            if (Thread.interrupted()) {
                // the signal that stops Postage has ended the tool too, so its failure means nothing
                throw new InterruptedException();
            }
            hasDaemon = held.value().hasDescendants();
            int exitCode = held.value().exitCode();
            // the output of a failure is quoted, that of a success is parsed
            return new Output(
                    exitCode,
                    exitCode == 0
                            ? text
                            : Secrets.inEnvironment(System.getenv(), directory).hideCredentialsIn(text));
        } catch (IOException e) {
            throw new LaunchException(builder.command().getFirst() + " ended unexpectedly: " + e.getMessage());
        } finally {
            if (!hasDaemon) {
                held.close();
            }
        }
    }

    /**
     * Runs it to its end as the user would, with their console and exactly the {@link #variables}.
     *
     * @return its exit code
     * @throws LaunchException if it cannot be started
     */
    public int runOnConsole(List<String> command, Cleanup cleanup) throws LaunchException, InterruptedException {
        ProcessBuilder builder = builder(command).inheritIO();
        builder.environment().keySet().retainAll(variables.keySet());
        return run(builder, cleanup).exitCode();
    }

    private ProcessBuilder builder(List<String> command) {
        return new ProcessBuilder(WindowsArguments.quotedIfNeeded(command)).directory(directory.toFile());
    }

    private Process started(ProcessBuilder builder) throws LaunchException {
        builder.environment().putAll(variables);
        try {
            return builder.start();
        } catch (IOException _) {
            throw new LaunchException(missing);
        }
    }
}
