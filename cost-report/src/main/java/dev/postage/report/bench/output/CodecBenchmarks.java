package dev.postage.report.bench.output;

import dev.postage.report.console.Console;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.UserJdk;
import dev.postage.report.launch.process.WindowsArguments;
import dev.postage.report.verdict.ExitCode;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Starts the JMH benchmarks of the codecs in a separate JVM, because they need their own class path. */
public final class CodecBenchmarks {
    private static final String MAIN = "dev.postage.fixtures.bench.BenchMain";
    private static final String JAR = "fixtures-bench.jar";
    private static final String LIBRARIES = "bench-lib/*";

    private final Console console;

    public CodecBenchmarks(Console console) {
        this.console = console;
    }

    /**
     * Runs the benchmarks.
     *
     * @return their exit code, or 1 if they are missing or cannot be started
     */
    public int run(List<String> words, Cleanup cleanup) {
        try {
            ProcessBuilder program = new ProcessBuilder(
                            WindowsArguments.quotedIfNeeded(command(folder(AgentJar.find()), words)))
                    .inheritIO();
            try (Cleanup.Held<Process> held = cleanup.hold(() -> started(program), CodecBenchmarks::end)) {
                return held.value().waitFor();
            }
        } catch (LaunchException e) {
            console.note(e.getMessage());
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return ExitCode.FAILED.code();
    }

    /**
     * Finds the folder of the benchmarks. They are next to the jar in the release archive, and two folders further up
     * in a source checkout.
     */
    private static Path folder(Path jar) throws LaunchException {
        return Stream.of("fixtures", "../../fixtures")
                .map(place -> jar.resolveSibling(place).resolve("target").normalize())
                .filter(folder -> Files.isRegularFile(folder.resolve(JAR)))
                .findFirst()
                .orElseThrow(() -> new LaunchException("the benchmarks are not installed next to " + jar
                        + ". Unpack the release archive, which includes them, and run its postage script"));
    }

    private static List<String> command(Path folder, List<String> words) throws LaunchException {
        List<String> command = new ArrayList<>(List.of(
                UserJdk.current().measurable().executable().toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-Dstderr.encoding=UTF-8",
                "-cp",
                folder.resolve(JAR) + File.pathSeparator + folder + File.separator + LIBRARIES,
                MAIN));
        command.addAll(words);
        return command;
    }

    private static Process started(ProcessBuilder program) throws LaunchException {
        try {
            return program.start();
        } catch (IOException e) {
            throw new LaunchException("could not start the benchmarks: " + e.getMessage());
        }
    }

    private static void end(Process process) {
        process.descendants().forEach(ProcessHandle::destroy);
        process.destroy();
    }
}
