package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.suite.BuildFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the ordinary tests of a commit. The agent slows tests down, so those that fail run again without it. If that clears a
 * timeout, the test is counted once more with a longer one, because a count that was cut short could hide a regression.
 *
 * @param classCache the folder of instrumented classes
 * @param changedFiles as in {@link SuiteAgent}
 */
public record SuiteCounter(Checkout checkout, Commit commit, Path classCache, Path changedFiles) {

    private record Run(TestOutcomes outcomes, Map<String, Path> counts) {
        static final Run NONE = new Run(new TestOutcomes(Set.of(), Set.of(), Map.of()), Map.of());
    }

    /**
     * Builds the commit if necessary, and runs the tests that the change can reach.
     *
     * @throws LaunchException if a module could not be counted, and no other has any tests
     */
    public CountedSuites count() throws LaunchException, IOException, InterruptedException {
        BuildResult first = checkout.run("testing", commit, TestSelection.ordinary(List.of(), Set.of(), agent(false)));
        TestOutcomes outcomes = TestOutcomes.of(first);
        Set<ReportedTest> failed = outcomes.failures().keySet();
        TestOutcomes plain = again("checking the failed tests of", first, failed, Optional.empty())
                .outcomes();
        List<ReportedTest> excused = failed.stream().filter(plain::passes).toList();
        List<ReportedTest> slow = outcomes.timedOut().stream()
                .filter(excused::contains)
                // a test that really hangs would get the longer timeout too
                .filter(test -> plain.timedOut().stream().noneMatch(test::isInClassOf))
                .toList();
        Run patient = again("counting the slow tests of", first, slow, agent(true));
        List<ReportedTest> recounted =
                slow.stream().filter(patient.outcomes()::passes).toList();
        Map<String, Trouble> troubles = breakdowns(first);
        Map<String, SuiteCost> suites = new LinkedHashMap<>();
        for (BuiltModule module : first.finished()) {
            try {
                read(module, first, patient, recounted)
                        .ifPresentOrElse(
                                suite -> suites.put(module.name(), suite),
                                () -> outcomes.whyUncounted(module.name())
                                        .ifPresent(why -> troubles.put(module.name(), new Trouble(why, false))));
            } catch (IOException e) {
                troubles.put(module.name(), new Trouble("has counts that cannot be used: " + e.getMessage(), false));
            }
        }
        if (suites.isEmpty() && !troubles.isEmpty()) {
            String module = troubles.keySet().iterator().next();
            throw checkout.failure(troubles.get(module).describe(module, commit.name()), first);
        }
        return new CountedSuites(suites, outcomes, excused, recounted, first.mainCode(), troubles, first);
    }

    /**
     * Runs some tests once more, and returns the costs of those that finished, by module.
     *
     * @param classes as in {@link TestSelection}, like {@code excluded}
     * @throws LaunchException if the commit does not build, or the tests of a module break down
     */
    Map<String, SuiteCost> recount(
            Collection<String> modules, Collection<String> classes, Collection<String> excluded, boolean longTimeouts)
            throws LaunchException, IOException, InterruptedException {
        List<Path> folders = checkout.build(commit).stream()
                .filter(module -> modules.contains(module.name()))
                .map(BuiltModule::folder)
                .toList();
        if (folders.isEmpty()) {
            return Map.of();
        }
        BuildResult result = checkout.run(
                "repeating tests of",
                commit,
                TestSelection.ordinary(folders, classes, agent(longTimeouts)).without(excluded));
        if (result.counts().isEmpty() && result.breakdown().isPresent()) {
            throw checkout.failure(
                    "the tests of " + commit.name() + " did not finish: "
                            + result.breakdown().get(),
                    result);
        }
        Set<ReportedTest> failed = TestOutcomes.of(result).failures().keySet();
        Map<String, SuiteCost> suites = new HashMap<>();
        for (BuiltModule module : result.finished()) {
            read(module, result, Run.NONE, List.of())
                    .ifPresent(suite -> suites.put(
                            module.name(),
                            suite.withTests(suite.tests().stream()
                                    .filter(row -> failed.stream()
                                            .noneMatch(test -> test.isRunOf(module.name(), row.method())))
                                    .toList())));
        }
        return suites;
    }

    private Optional<SuiteAgent> agent(boolean longTimeouts) throws LaunchException {
        return Optional.of(new SuiteAgent(AgentJar.loadable(), classCache, changedFiles, longTimeouts));
    }

    private Run again(String step, BuildResult first, Collection<ReportedTest> tests, Optional<SuiteAgent> agent)
            throws LaunchException, IOException, InterruptedException {
        if (tests.isEmpty()) {
            return Run.NONE;
        }
        List<Path> modules =
                first.folders(tests.stream().map(ReportedTest::module).toList());
        BuildResult result =
                checkout.run(step, commit, TestSelection.ordinary(modules, ReportedTest.classesOf(tests), agent));
        return new Run(TestOutcomes.of(result), result.counts());
    }

    /** A module whose test JVM broke down runs again without the agent, to see whose fault that is. */
    private Map<String, Trouble> breakdowns(BuildResult first)
            throws LaunchException, IOException, InterruptedException {
        List<Path> crashed = first.folders(first.failures().keySet().stream()
                .filter(module -> first.failures().get(module).inTests())
                .toList());
        Map<String, BuildResult.Failure> plain = crashed.isEmpty()
                ? Map.of()
                : checkout.run(
                                "checking the failed tests of",
                                commit,
                                TestSelection.ordinary(crashed, Set.of(), Optional.empty()))
                        .failures();
        Map<String, Trouble> troubles = new LinkedHashMap<>();
        first.failures()
                .forEach((module, failure) -> troubles.put(module, Trouble.of(failure, plain.containsKey(module))));
        return troubles;
    }

    private static Optional<SuiteCost> read(
            BuiltModule module, BuildResult first, Run patient, List<ReportedTest> recounted) throws IOException {
        String name = module.name();
        if (!first.counts().containsKey(name)) {
            return Optional.empty();
        }
        return patient.counts().containsKey(name)
                        && recounted.stream().anyMatch(test -> test.module().equals(name))
                ? ModuleCounts.read(
                        folders(module),
                        first.counts().get(name),
                        patient.counts().get(name),
                        row -> recounted.stream().anyMatch(test -> test.isRunOf(name, row)))
                : ModuleCounts.read(folders(module), first.counts().get(name));
    }

    private static BuildFolders folders(BuiltModule module) {
        return new BuildFolders(module.folder(), module.output(), module.layout());
    }
}
