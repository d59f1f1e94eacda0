package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cli.Main;
import dev.postage.report.launch.programs.Effort;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How tests start the JVM that runs the command line. It gets the flags of the {@code postage} script and, in a long test run,
 * a class data sharing archive, which saves about a second of every start. Measured JVMs are not affected.
 */
final class ReportingJvm {
    private static final List<String> FLAGS = List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

    /** Creating the archive takes as long as it saves in this many starts, so a run of a few tests does without it. */
    private static final int STARTS_WITHOUT_ARCHIVE = 8;

    private static final Path FOLDER = Path.of(
                    "target", "archives", Long.toString(ProcessHandle.current().pid()))
            .toAbsolutePath();
    private static final Path ARCHIVE = FOLDER.resolve("command-line.jsa");

    private static int starts;

    private ReportingJvm() {}

    /** The options for the next start. */
    static synchronized List<String> options() throws IOException {
        starts++;
        if (starts <= STARTS_WITHOUT_ARCHIVE) {
            return FLAGS;
        }
        if (!Files.exists(ARCHIVE)) {
            createArchive();
        }
        return Stream.concat(FLAGS.stream(), Stream.of("-XX:SharedArchiveFile=" + ARCHIVE))
                .toList();
    }

    /** The class path of the tests with the folders last: an archive covers only the jars at the start. */
    static String classPath() {
        return jars() + File.pathSeparator + entries(true);
    }

    private static String jars() {
        return entries(false);
    }

    private static String entries(boolean folders) {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
                .filter(entry -> !entry.isEmpty() && Files.isDirectory(Path.of(entry)) == folders)
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Archives the classes that a typical command loads. */
    private static void createArchive() throws IOException {
        Files.createDirectories(FOLDER);
        Files.writeString(FOLDER.resolve("postage.yaml"), """
                schema: 2
                messages: 10
                classPath: %1$s
                scenarios:
                  - {name: effort, main: %2$s, arguments: [10, 1, "{n}"], delivery: %2$s#handle, expect: varies}
                """.formatted(
                        Path.of("target", "test-classes").toAbsolutePath(), Effort.class.getName()));
        java("-XX:DumpLoadedClassList=classes.txt", Main.class.getName(), "bench-code", "--json", "result.json");
        java("-Xshare:dump", "-XX:SharedClassListFile=classes.txt", "-XX:SharedArchiveFile=" + ARCHIVE);
        ARCHIVE.toFile().deleteOnExit();
    }

    private static void java(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-cp", jars()));
        command.addAll(FLAGS);
        command.addAll(List.of(arguments));
        Path output = FOLDER.resolve("output.txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment()
                .put("GITHUB_STEP_SUMMARY", FOLDER.resolve("summary.md").toString());
        Process process = builder.start();
        try {
            int exitCode = process.waitFor();
            assertThat(exitCode).as(Files.readString(output)).isZero();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while creating " + ARCHIVE);
        } finally {
            process.destroy();
        }
    }
}
