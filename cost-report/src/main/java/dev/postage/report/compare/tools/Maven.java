package dev.postage.report.compare.tools;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The user's Maven, with its settings, mirrors and local repository.
 *
 * @param command starts it
 * @param directory where it runs
 */
public record Maven(List<String> command, Path directory) {
    /** Lists the jars of a project, in the order of its class path. */
    public static final String CLASS_PATH_GOAL =
            "org.apache.maven.plugins:maven-dependency-plugin:3.8.1:build-classpath";

    public static final String WRAPPER = BuildWrapper.WINDOWS ? "mvnw.cmd" : "mvnw";

    private static final String EXECUTABLE = BuildWrapper.WINDOWS ? "mvn.cmd" : "mvn";
    private static final String ERROR = "[ERROR] ";
    private static final Pattern MISSING = Pattern.compile("Could not find (artifact|metadata) |Failure to find "
            + "|No versions available for |was not found in |Failed to resolve version for ");
    private static final Pattern UNREACHED =
            Pattern.compile("Could not transfer (?:artifact|metadata) \\S+ from/to (\\S+) \\(([^)]*)\\): ([^\\n]*)");

    public Maven {
        command = List.copyOf(command);
    }

    /** The Maven in {@code MAVEN_HOME} or on the {@code PATH}; if there is none, the directory's {@code mvnw}. */
    public static Maven installed(Map<String, String> environment, Path directory) {
        Stream<Path> home = Stream.ofNullable(environment.get("MAVEN_HOME"))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, "bin"));
        Stream<Path> path = Stream.of(environment.getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .map(Path::of);
        Optional<List<String>> found = Stream.concat(home, path)
                .map(folder -> folder.resolve(EXECUTABLE).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst()
                .map(file -> List.of(file.toString()));
        return new Maven(
                found.or(() -> BuildWrapper.find(directory, WRAPPER).map(BuildWrapper::command))
                        .orElse(List.of(EXECUTABLE)),
                directory);
    }

    /**
     * Runs it to its end, whether or not it succeeds.
     *
     * @throws LaunchException if it cannot be started
     */
    public ExternalTool.Output run(List<String> words, Cleanup cleanup) throws LaunchException, InterruptedException {
        return run(Stream.concat(Stream.of("-q", "-ntp"), words.stream()).toList(), Map.of(), cleanup);
    }

    /** Runs Maven with further environment variables, and keeps all of its output. */
    public ExternalTool.Output run(List<String> words, Map<String, String> variables, Cleanup cleanup)
            throws LaunchException, InterruptedException {
        List<String> all = new ArrayList<>(command);
        all.add("-B");
        all.addAll(words);
        return new ExternalTool(
                        directory,
                        variables,
                        command.getFirst()
                                + " cannot be started. Put Maven on the PATH or set MAVEN_HOME, or add a working"
                                + " mvnw to the project")
                .run(all, cleanup);
    }

    /** Whether the output says that the repositories answered, but lack a file. */
    public static boolean lacksFile(String output) {
        return MISSING.matcher(output).find() && !UNREACHED.matcher(output).find();
    }

    /** Says in one sentence why a file is not available. Maven's own words, with their URLs, are for the terminal. */
    public static LaunchException failure(String wanted, String output) {
        Matcher unreached = UNREACHED.matcher(output);
        if (unreached.find()) {
            return new LaunchException(
                    "cannot resolve " + wanted + ", because the repository '" + unreached.group(1) + "' is unreachable",
                    List.of(unreached.group(2) + ": " + unreached.group(3).replaceAll(" -> \\[Help.*", "")));
        }
        if (lacksFile(output)) {
            return new LaunchException("cannot find " + wanted + " in your Maven repositories. Check the version; if"
                    + " the library has moved, write the release as GROUP:ARTIFACT:VERSION");
        }
        return new LaunchException("cannot resolve " + wanted, firstError(output));
    }

    /** The first error line, or all lines if there is none. */
    public static List<String> firstError(String output) {
        return errors(output).findFirst().orElse(output.strip()).lines().toList();
    }

    /** The error lines of its output, without their prefix. */
    public static Stream<String> errors(String output) {
        return output.lines()
                .map(line -> line.replaceAll("\u001b\\[[0-9;]*m", ""))
                .filter(line -> line.startsWith(ERROR))
                .map(line -> line.substring(ERROR.length())
                        .replaceAll(" -> \\[Help.*", "")
                        .strip())
                .filter(line -> !line.isEmpty());
    }
}
