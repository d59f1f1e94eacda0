package dev.postage.report.upgrade.releases;

import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs a JDK's {@code javac}.
 *
 * @param home folder of the JDK
 * @param directory the base of relative source paths
 */
public record Compiler(Path home, Path directory) {
    private static final int MOST_DETAILS = 3;

    /** From this release on, javac runs the annotation processors on the class path, such as JMH's, only if asked. */
    private static final int FIRST_WITHOUT_PROCESSORS = 23;

    /**
     * Compiles Java sources into a folder.
     *
     * @param sources files, and folders to search recursively
     * @param classPath files and folders
     * @param release the release that the sources are compiled against, for error messages
     * @throws LaunchException when a source is missing, or does not compile
     */
    public void compile(List<String> sources, List<String> classPath, Path classes, String release, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        Path javac = home.resolve("bin").resolve("javac");
        List<String> command = new ArrayList<>(List.of(
                javac.toString(),
                // javac ends before the optimising compiler pays off, but needs more stack without it
                "-J-XX:TieredStopAtLevel=1",
                "-J-Xss8m",
                "-nowarn",
                "-encoding",
                "UTF-8",
                "-d",
                classes.toString(),
                "-cp",
                String.join(File.pathSeparator, classPath)));
        if (JavaHome.choose(Optional.of(home), Map.of()).feature() >= FIRST_WITHOUT_PROCESSORS) {
            command.add("-proc:full");
        }
        command.addAll(files(sources));
        ExternalTool.Output result = new ExternalTool(
                        directory, Map.of(), home + " has no javac. Name a JDK with --java")
                .run(command, cleanup);
        if (result.exitCode() != 0) {
            throw new LaunchException(
                    "the sources do not compile against " + release,
                    firstError(result.text()).lines().toList());
        }
    }

    /** Leaves out the quoted source, but keeps what javac adds below it, such as the missing symbol. */
    static String firstError(String output) {
        List<String> lines =
                output.lines().dropWhile(line -> !line.contains("error: ")).toList();
        if (lines.isEmpty()) {
            return output.strip();
        }
        Stream<String> details = lines.stream()
                .skip(1)
                .takeWhile(line -> !line.contains("error: "))
                .dropWhile(line -> !line.strip().equals("^"))
                .skip(1)
                .takeWhile(line -> line.startsWith(" "))
                .limit(MOST_DETAILS)
                .map(line -> line.strip().replaceAll("\\s+", " "));
        return Stream.concat(Stream.of(lines.getFirst()), details).collect(Collectors.joining("; "));
    }

    private List<String> files(List<String> sources) throws LaunchException {
        List<String> files = new ArrayList<>();
        for (String source : sources) {
            Path place = directory.resolve(source);
            if (!Files.exists(place)) {
                throw new LaunchException(
                        "--sources " + source + " does not exist. Name a Java file or a folder of them");
            }
            try {
                (Files.isDirectory(place) ? FileTree.files(place, "*.java") : List.of(place))
                        .forEach(file -> files.add(file.toString()));
            } catch (IOException e) {
                throw new LaunchException("--sources " + source + " cannot be read: " + e.getMessage());
            }
        }
        if (files.isEmpty()) {
            throw new LaunchException("there is no Java file in " + String.join(", ", sources)
                    + ". Point --sources to the program's source files");
        }
        return files;
    }
}
