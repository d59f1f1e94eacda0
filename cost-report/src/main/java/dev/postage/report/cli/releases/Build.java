package dev.postage.report.cli.releases;

import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** The Maven or Gradle build of a project in a temporary checkout. */
public interface Build {

    /**
     * The build in a folder; Maven if there are both, empty if there is neither.
     *
     * @param original the same folder in the user's working copy, whose wrapper is used if the checkout has none
     * @param scratch an empty folder for temporary files
     */
    static Optional<Build> in(Path folder, Path original, Path scratch, Cleanup cleanup) {
        if (Files.isRegularFile(folder.resolve("pom.xml"))) {
            return Optional.of(MavenBuild.in(folder, original, cleanup));
        }
        return GradleBuild.in(folder, original, scratch, cleanup);
    }

    /**
     * Compiles all modules and their tests.
     *
     * @param name of the commit, for error messages
     * @throws LaunchException if the build fails or cannot be started
     */
    List<BuiltModule> compile(String name) throws LaunchException, IOException, InterruptedException;

    /**
     * Runs test classes with their nested classes, and carries on after failures.
     *
     * @param mode the value of the system property {@code postage.cost}
     * @throws LaunchException if the build cannot be started
     */
    TestResults test(List<BuiltModule> modules, Collection<String> classes, String mode)
            throws LaunchException, IOException, InterruptedException;

    /**
     * Runs unit tests without JaCoCo, and carries on after failures. Tests with {@code @MessageCost} are skipped.
     *
     * @param classes the test classes that must run; empty for all. Others may run too
     * @param agent empty to run them uncounted
     * @throws LaunchException if the build cannot be started
     */
    TestResults unitTests(List<BuiltModule> modules, Collection<String> classes, Optional<SuiteAgent> agent)
            throws LaunchException, IOException, InterruptedException;
}
