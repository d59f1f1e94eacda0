package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.compare.builds.BuildResult.Outcome;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Maven or Gradle, in one folder of a checkout. */
interface BuildTool {
    /** The build in a folder. If that has none, as for a new module, it is the whole build around the folder. */
    static BuildTool in(Path folder, Path checkout, Cleanup cleanup) throws LaunchException {
        Path start = nearestBuild(folder, checkout);
        if (MavenTool.builds(start)) {
            MavenTool maven = MavenTool.in(start, checkout, cleanup);
            return start.equals(folder) ? maven : MavenTool.in(maven.root(), checkout, cleanup);
        }
        Optional<Path> root =
                upwards(start, checkout).filter(GradleTool::isRoot).findFirst();
        return new GradleTool(start.equals(folder) ? start : root.orElse(start), cleanup);
    }

    /** The tool in a folder that has no build file of it, if the arguments name a build elsewhere. */
    static Optional<BuildTool> named(Path folder, List<String> arguments, Cleanup cleanup) {
        Predicate<String> given = option -> arguments.stream().anyMatch(word -> word.matches(option + "(=.*)?"));
        if (!MavenTool.builds(folder) && given.test("(-f|--file)")) {
            return Optional.of(new MavenTool(folder, folder, cleanup));
        }
        return !Build.isIn(folder) && given.test("(-p|--project-dir)")
                ? Optional.of(new GradleTool(folder, cleanup))
                : Optional.empty();
    }

    /**
     * The folder, or the nearest above it that has a build file.
     *
     * @throws LaunchException if there is none in the checkout
     */
    static Path nearestBuild(Path folder, Path checkout) throws LaunchException {
        return upwards(folder, checkout)
                .filter(Build::isIn)
                .findFirst()
                .orElseThrow(() -> new LaunchException(
                        "there is no pom.xml, build.gradle or settings.gradle in this folder or above it."
                                + " Run the command in a Maven or Gradle project,"
                                + " which for a comparison must exist on both sides"));
    }

    private static Stream<Path> upwards(Path folder, Path checkout) {
        return Stream.iterate(folder, place -> place != null && place.startsWith(checkout), Path::getParent);
    }

    /**
     * The variables to start the tool with. A single build ends before the optimising compiler pays off, and takes about half the
     * processor time without it. The user's own options come last, and win.
     *
     * @param options the variable from which the tool's JVM takes its options
     */
    static Map<String, String> variables(BuildExchange exchange, String options) throws IOException {
        Map<String, String> variables = new HashMap<>();
        variables.put(BuildExchange.VARIABLE, exchange.folder().toString());
        exchange.values("locale").forEach(locale -> variables.put("LC_ALL", locale));
        // what a build writes to these files reaches the job's summary and its later steps
        for (String name : List.of("GITHUB_STEP_SUMMARY", "GITHUB_ENV", "GITHUB_OUTPUT", "GITHUB_PATH")) {
            if (System.getenv(name) != null) {
                variables.put(
                        name,
                        Files.writeString(exchange.folder().resolve(name), "").toString());
            }
        }
        if (!exchange.isSet("plain")) {
            variables.put(
                    options,
                    "-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m "
                            + System.getenv().getOrDefault(options, ""));
        }
        return variables;
    }

    /**
     * Runs the build to its end, and carries on after failures.
     *
     * @throws LaunchException if it cannot be started
     */
    ExternalTool.Output run(List<String> arguments, BuildExchange exchange)
            throws LaunchException, IOException, InterruptedException;

    /** How the user starts it. */
    List<String> command();

    /** The user's arguments, with those that load Postage's extension or script. */
    List<String> withPostage(List<String> arguments, BuildExchange exchange) throws IOException;

    /**
     * The results of the tests in the run that has just ended.
     *
     * @param finished whether the tests of the module in a folder have run to their end
     * @throws IOException if a result of such a module cannot be read
     */
    List<Outcome> outcomes(Facts facts, Predicate<Path> finished) throws IOException;

    /** What the output gives as the reason for a failure; empty if it has none in the tool's format. */
    String errors(String output);

    /** The reason why a test JVM of this module crashed, if only the build's output shows it. */
    default Optional<String> crash(Facts module, String output) {
        return Optional.empty();
    }
}
