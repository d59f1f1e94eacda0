package dev.postage.plugin;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/**
 * Starts {@code postage.jar} with the JDK that runs the build, which is 17 or newer whatever the project's toolchain
 * is. The jar continues on a JDK 25 by itself.
 *
 * @param jar {@code postage.jar}
 * @param directory the working directory
 * @param log receives the command's output
 */
public record PostageCommand(Path jar, Path directory, BuildLog log) {
    static final String JOB_SUMMARY = "GITHUB_STEP_SUMMARY";

    /** Overrides for a command whose results {@link BuildReport} adds to GitHub's job summary at another time. */
    static final Map<String, String> NO_JOB_SUMMARY = Map.of(JOB_SUMMARY, "");

    /** How the lines begin in which a long command says what it is doing. A quiet build leaves them out. */
    private static final String PROGRESS = "postage: [";

    /** A JVM prints the options that it takes from the environment, and they may contain secrets. */
    private static final List<String> OPTION_VARIABLES =
            List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    CommandResult run(List<String> arguments, Map<String, String> overrides) throws PostageException {
        return run(arguments, overrides, log.output());
    }

    /** Runs the command to its end, and stops it if the calling thread is interrupted. */
    CommandResult run(List<String> arguments, Map<String, String> overrides, Consumer<String> output)
            throws PostageException {
        List<String> notices = optionNotices(overrides);
        Process process = start(arguments, overrides);
        try {
            BlockingQueue<Optional<String>> lines = outputOf(process);
            for (Optional<String> line = lines.take(); line.isPresent(); line = lines.take()) {
                if (!notices.contains(line.get())) {
                    (line.get().startsWith(PROGRESS) ? log.info() : output).accept(line.get());
                }
            }
            return new CommandResult(process.waitFor());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new PostageException("The build was interrupted while Postage was running.", e);
        } finally {
            process.destroy();
        }
    }

    /** The lines in which the JVM repeats the {@link #OPTION_VARIABLES}, whose values may span several lines. */
    private static List<String> optionNotices(Map<String, String> overrides) {
        List<String> lines = new ArrayList<>();
        for (String name : OPTION_VARIABLES) {
            String value = overrides.getOrDefault(name, System.getenv(name));
            if (value != null) {
                String notice = (name.startsWith("JDK") ? "NOTE: " : "") + "Picked up " + name + ": " + value;
                notice.lines().filter(line -> !line.isBlank()).forEach(lines::add);
            }
        }
        return lines;
    }

    private Process start(List<String> arguments, Map<String, String> overrides) throws PostageException {
        Path java = Path.of(System.getProperty("java.home"), "bin", "java");
        // The command mostly waits for measured JVMs, and the optimising compiler would take processor time from them.
        List<String> command = new ArrayList<>(List.of(java.toString(), "-XX:TieredStopAtLevel=1"));
        String options = System.getenv().getOrDefault("POSTAGE_OPTS", "").strip();
        if (!options.isEmpty()) {
            command.addAll(List.of(options.split("\\s+", -1)));
        }
        command.addAll(List.of("-jar", jar.toString()));
        arguments.forEach(argument -> command.add(File.separatorChar == '/' ? argument : quotedForWindows(argument)));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(overrides);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new PostageException("Could not start Postage: " + e.getMessage(), e);
        }
    }

    /** {@link ProcessBuilder} only protects white space, so {@code java.exe} would drop quotes and expand wildcards. */
    private static String quotedForWindows(String argument) {
        if (!argument.matches("(?s).*[\"*?].*")) {
            return argument;
        }
        // backslashes are only escapes before a quote, which includes the closing one
        return '"' + argument.replaceAll("\\\\+(?=\"|\\z)", "$0$0").replace("\"", "\\\"") + '"';
    }

    /** Reads on another thread, because reading a pipe cannot be interrupted. An empty element marks the end. */
    private static BlockingQueue<Optional<String>> outputOf(Process process) {
        BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
        Thread reader = new Thread(() -> read(process, lines), "postage output");
        reader.setDaemon(true);
        reader.start();
        return lines;
    }

    private static void read(Process process, BlockingQueue<Optional<String>> lines) {
        try (BufferedReader in = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = in.readLine(); line != null; line = in.readLine()) {
                lines.add(Optional.of(line));
            }
        } catch (IOException e) {
            lines.add(Optional.of("Could not read the rest of Postage's output: " + e.getMessage()));
        } finally {
            lines.add(Optional.empty());
        }
    }
}
