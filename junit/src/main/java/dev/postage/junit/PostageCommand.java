package dev.postage.junit;

import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Properties;

/** One call of {@code postage test-method}, which runs in its own process and reads its request from standard input. */
final class PostageCommand {
    private final Properties request = new Properties();

    /** What the command printed, and its exit code. */
    record Answer(int exitCode, String text) {
        boolean failedWith(String explanation) {
            return exitCode != 0 && text.contains(explanation);
        }
    }

    PostageCommand() {
        with("directory", Path.of("").toAbsolutePath());
        with("baseline.folder", OutputDirectories.baselines());
    }

    /** Adds a property to the request. */
    PostageCommand with(String name, Object value) {
        request.setProperty(name, value.toString());
        return this;
    }

    /** Adds a list as numbered properties. */
    PostageCommand withAll(String name, List<String> values) {
        for (int i = 0; i < values.size(); i++) {
            with(name + "." + i, values.get(i));
        }
        return this;
    }

    /** @throws IOException if the command cannot be started */
    Answer run() throws IOException, InterruptedException {
        Path output = Files.createTempFile("postage-junit", ".txt");
        try {
            Process process = command()
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
            try {
                try (Writer in = new OutputStreamWriter(process.getOutputStream(), StandardCharsets.UTF_8)) {
                    request.store(in, null);
                }
                int exitCode = process.waitFor();
                return new Answer(exitCode, new String(Files.readAllBytes(output), StandardCharsets.UTF_8).strip());
            } finally {
                process.destroy();
            }
        } finally {
            Files.deleteIfExists(output);
        }
    }

    private static ProcessBuilder command() throws IOException {
        boolean windows =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        Path java = Path.of(System.getProperty("java.home"), "bin", windows ? "java.exe" : "java");
        ProcessBuilder command = new ProcessBuilder(
                java.toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-jar",
                PostageJar.file(System.getenv()).toString(),
                "test-method");
        // these may load an agent, such as one for coverage
        command.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        return command;
    }
}
