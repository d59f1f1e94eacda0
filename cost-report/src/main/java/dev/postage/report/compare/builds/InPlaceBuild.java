package dev.postage.report.compare.builds;

import dev.postage.report.compare.builds.BuildExchange.Facts;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.compare.tools.ExternalTool;
import dev.postage.report.console.Steps;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The user's own build, in their working tree and on their console. Postage only adds its agent, so that the build
 * passes and fails as it would without Postage. Not thread-safe.
 */
public final class InPlaceBuild {
    private final Path directory;
    private final Path root;
    private final BuildTool tool;
    private final List<String> arguments;
    private final Map<String, String> environment;
    private final Steps steps;
    private final Cleanup cleanup;
    private final EarlierRuns earlier = new EarlierRuns();
    private OptionalInt exitCode = OptionalInt.empty();

    private Optional<String> failure = Optional.empty();

    /**
     * One run of the build.
     *
     * @param suspect whether tests have failed or their JVMs have broken down, and all of those ran with the agent
     * @param retriesFail whether the build is known to fail on a test that needs a retry
     * @param uncounted why tests ran without the agent although their counts are wanted; continues "because"
     */
    public record Attempt(
            BuildResult result, boolean passed, boolean suspect, boolean retriesFail, Optional<String> uncounted) {}

    /** Makes attempts with the tests that a comparison has chosen. */
    public interface Runs {
        /**
         * Runs the build, or continues it: the steps that an earlier run has finished are left out, and the tests that
         * have failed run without the agent.
         *
         * @return empty if the build has not loaded Postage
         * @throws LaunchException if it cannot be started
         */
        Optional<Attempt> run(Optional<SuiteAgent> agent) throws LaunchException, IOException, InterruptedException;
    }

    /**
     * @param directory where the user started the command
     * @param arguments the user's, for the build tool; none to run the tests
     * @throws LaunchException if there is no build file
     */
    public InPlaceBuild(
            Path directory, List<String> arguments, Map<String, String> environment, Steps steps, Cleanup cleanup)
            throws LaunchException, IOException {

        this.directory = directory.toRealPath();
        Optional<BuildTool> named = BuildTool.named(this.directory, arguments, cleanup);
        this.root =
                named.isPresent() ? this.directory : BuildTool.nearestBuild(this.directory, this.directory.getRoot());
        this.tool = named.isPresent() ? named.get() : BuildTool.in(root, root, cleanup);
        this.arguments = arguments.isEmpty() ? List.of("test") : List.copyOf(arguments);
        this.environment = Map.copyOf(environment);
        this.steps = steps;
        this.cleanup = cleanup;
    }

    /** Whether the latest run has passed, even if it has ignored failed tests. */
    public boolean passed() {
        return exitCode.equals(OptionalInt.of(0));
    }

    /**
     * Makes sure that the user gets their build, whatever has happened to the comparison.
     *
     * @throws LaunchException if it has failed, or cannot be started
     */
    public void finish() throws LaunchException, InterruptedException {
        if (exitCode.isEmpty()) {
            failure = Optional.empty();
            exitCode = OptionalInt.of(start("running your build without Postage", arguments, Map.of()));
        }
        if (!passed()) {
            throw new LaunchException("your build failed"
                    + failure.map(reason -> ": " + reason).orElse(" with exit code " + exitCode.getAsInt())
                    + ". Its output is above");
        }
    }

    /**
     * Like {@link #finish()}, but appends a remark to the reason of a failure. The remark continues a sentence, or is
     * empty.
     */
    public void finish(String remark) throws LaunchException, InterruptedException {
        failure = failure.map(reason -> reason + remark);
        finish();
    }

    /** The user's locale, which Postage's launcher may have replaced. An empty value means the same as none. */
    String locale() {
        return environment.getOrDefault("LC_ALL", "");
    }

    /** One of the {@link Runs}, for which {@code build} has written the other settings of the exchange. */
    Optional<Attempt> run(BuildExchange exchange, Build build, int number)
            throws LaunchException, IOException, InterruptedException {
        exchange.set("in-place", true);
        earlier.writeTo(exchange);
        boolean first = exitCode.isEmpty();
        int code = start(
                "run " + number
                        + (first
                                ? ", to count your change: running your build"
                                : ", as the agent broke tests: continuing your build"),
                tool.withPostage(MavenTool.withExtensionsOf(environment, arguments), exchange),
                Map.of(BuildExchange.VARIABLE, exchange.folder().toString()));
        exitCode = OptionalInt.of(code);
        Facts facts = earlier.completed(exchange.facts());
        if (code != 0 && first && failedBeforeAnyStep(facts)) {
            // Postage's extension or script may be the cause, so the user is still owed a build
            exitCode = OptionalInt.empty();
            throw new LaunchException("it did not start with Postage, but then passed without it. Run the job again");
        }
        if (!facts.has("output")) {
            return Optional.empty();
        }
        BuildResult result = build.readInPlace(tool, root, facts);
        List<BuildResult.Outcome> failed = result.outcomes().stream()
                .filter(test -> test.status() == Status.FAILED || test.status() == Status.RETRIED)
                .sorted(Comparator.comparing(test -> test.status() == Status.RETRIED))
                .toList();
        Set<Path> troubled = new HashSet<>(facts.modulesWith("tests-failed"));
        troubled.addAll(facts.modulesWith("crashed"));
        failed.forEach(test -> troubled.add(test.module()));
        earlier.add(facts, troubled);
        boolean suspect = !troubled.isEmpty()
                && facts.modulesWith("counting").containsAll(troubled)
                && !failedElsewhere(facts, troubled);
        // a module that was only skipped has no reason, and a failed test may have been ignored
        boolean brokeDown =
                facts.has("crashed") || !facts.values("broken").stream().allMatch(String::isEmpty);
        failure = brokeDown
                ? result.breakdown()
                : failed.stream().map(InPlaceBuild::described).findFirst();
        Optional<String> uncounted = facts.has("crashed")
                ? Optional.of("a test JVM broke down with the agent")
                : facts.values("uncounted").stream().findFirst();
        return Optional.of(new Attempt(result, code == 0, suspect, facts.has("retries-fail"), uncounted));
    }

    /** A build that has not loaded Postage, as when its wrapper starts a container, may have run any of its steps. */
    static boolean failedBeforeAnyStep(Facts facts) {
        return facts.has("loaded") && !facts.has("reactor");
    }

    /**
     * Whether a step of another module has failed on its own, and so would only be repeated in vain. If the build
     * ignores failed tests, that step may be a coverage rule that has missed them.
     */
    static boolean failedElsewhere(Facts facts, Set<Path> troubled) {
        return (facts.has("tests-failed") || facts.has("crashed"))
                && facts.withKey("broken")
                        .anyMatch(step -> !step.value().isEmpty() && !troubled.contains(step.module()));
    }

    private static String described(BuildResult.Outcome test) {
        String ending = test.status() == Status.RETRIED
                ? " passed only when it was retried"
                : " fails with " + test.reason().orElse("no message");
        return test.className() + (test.name().isEmpty() ? "" : "." + test.name()) + ending;
    }

    private int start(String step, List<String> words, Map<String, String> added)
            throws LaunchException, InterruptedException {
        List<String> command = new ArrayList<>(tool.command());
        command.addAll(words);
        Map<String, String> variables = new HashMap<>(environment);
        variables.putAll(added);
        steps.step(step);
        // progress would be drawn over the build's output
        steps.step("");
        return new ExternalTool(directory, variables, command.getFirst() + " cannot be started. Put it on the PATH")
                .runOnConsole(command, cleanup);
    }
}
