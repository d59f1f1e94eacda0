package dev.postage.report.releases;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The compiler of a JDK.
 *
 * @param home folder of the JDK
 * @param directory what names of sources are relative to
 */
public record Compiler(Path home, Path directory) {

    /**
     * Compiles Java sources into a folder.
     *
     * @param sources files, and folders with all that is in them
     * @param classPath files and folders
     * @param of what it is done for, for error messages
     * @throws LaunchException when a source is missing, or does not compile
     */
    public void compile(List<String> sources, List<String> classPath, Path classes, String of, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        Path javac = home.resolve("bin").resolve("javac");
        List<String> command = new ArrayList<>(List.of(
                javac.toString(),
                "-nowarn",
                "-encoding",
                "UTF-8",
                "-d",
                classes.toString(),
                "-cp",
                String.join(File.pathSeparator, classPath)));
        command.addAll(files(sources));
        ExternalTool.Result result = new ExternalTool(
                        directory,
                        Map.of(),
                        "no compiler found in " + home + ", expected a JDK there: name one with --java")
                .run(command, cleanup);
        if (result.exitCode() != 0) {
            throw new LaunchException("with " + of + " the sources do not compile: "
                    + result.text()
                            .lines()
                            .filter(line -> line.contains("error: "))
                            .findFirst()
                            .orElse(result.text().strip()));
        }
    }

    private List<String> files(List<String> sources) throws LaunchException {
        List<String> files = new ArrayList<>();
        for (String source : sources) {
            Path place = directory.resolve(source);
            try (Stream<Path> found = Files.walk(place)) {
                found.filter(Files::isRegularFile)
                        .filter(file -> file.equals(place) || file.toString().endsWith(".java"))
                        .map(Path::toString)
                        .sorted()
                        .forEach(files::add);
            } catch (IOException e) {
                throw new LaunchException("no sources " + source + " found, expected a Java file or a folder of them");
            }
        }
        if (files.isEmpty()) {
            throw new LaunchException(
                    "no Java file found in " + String.join(", ", sources) + ", expected the program's sources");
        }
        return files;
    }
}
