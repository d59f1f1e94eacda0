package dev.postage.report.cli.upgrade;

import dev.postage.report.cli.releases.Build;
import dev.postage.report.cli.releases.BuiltModule;
import dev.postage.report.cli.releases.SuiteAgent;
import dev.postage.report.cli.releases.TestResults;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.suite.NoTestsException;
import dev.postage.report.measure.suite.SuiteReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the ordinary tests of a project cost at one commit.
 *
 * @param suites by the name of the module; without the modules in which no test ran
 * @param failures why tests failed, by their names
 */
record CountedSuites(Map<String, SuiteCost> suites, SortedMap<String, String> failures) {

    /**
     * Runs the tests.
     *
     * @param commit its name, for error messages
     * @throws LaunchException if the tests did not run to their end, or ran without the agent
     */
    static CountedSuites of(Build build, List<BuiltModule> modules, SuiteAgent agent, String commit)
            throws LaunchException, IOException, InterruptedException {
        TestResults run = build.countTests(modules, agent);
        if (run.breakdown().isPresent()) {
            throw new LaunchException("the tests of " + commit + " did not finish: "
                    + run.breakdown().get());
        }
        CountedSuites counted = new CountedSuites(new LinkedHashMap<>(), new TreeMap<>());
        for (BuiltModule module : modules) {
            counted.add(
                    module,
                    run.outcomes().stream()
                            .filter(outcome -> outcome.module().equals(module.folder()))
                            .filter(outcome -> outcome.status() != TestResults.Status.SKIPPED)
                            .toList(),
                    commit);
        }
        return counted;
    }

    private void add(BuiltModule module, List<TestResults.Outcome> outcomes, String commit)
            throws LaunchException, IOException {
        Optional<SuiteCost> suite = read(SuiteAgent.counts(module));
        if (suite.isEmpty() && !outcomes.isEmpty()) {
            throw new LaunchException(
                    "tests of " + commit + ", such as " + outcomes.get(0).className()
                            + ", ran but were not counted. They must run in a forked JVM (Surefire's forkCount must not be 0,"
                            + " and it must not set debugForkedProcess), with a test framework that the agent knows");
        }
        suite.ifPresent(cost -> suites.put(module.name(), cost));
        outcomes.stream()
                .filter(outcome -> outcome.status() == TestResults.Status.FAILED)
                .forEach(outcome -> failures.put(
                        module.label(outcome.className() + "." + outcome.name()),
                        outcome.message().lines().findFirst().orElse("no reason was given")));
    }

    private static Optional<SuiteCost> read(Path folder) throws IOException {
        try {
            return Files.isDirectory(folder) ? Optional.of(SuiteReader.read(folder, List.of("."))) : Optional.empty();
        } catch (NoTestsException e) {
            return Optional.empty();
        }
    }
}
