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
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Counts the ordinary tests of a commit. The agent slows tests down, so those that fail run again without it. Those
 * that then pass are counted once more, with longer timeouts, because a count that was cut short could hide a
 * regression. So are the tests that the build has retried, and those whose counts were lost.
 *
 * @param classCache the folder of instrumented classes
 * @param changedFiles lists the names of the files that the change has edited
 */
public record SuiteCounter(Checkout checkout, Commit commit, Path classCache, Path changedFiles) {

    /** @param counts the folders that have counts files, by module */
    private record Run(TestOutcomes outcomes, Map<String, Path> counts) {
        static final Run NONE = new Run(new TestOutcomes(Set.of(), Set.of(), Set.of(), Map.of()), Map.of());
    }

    /**
     * Builds the commit if necessary, and runs the tests that the change can reach.
     *
     * @throws LaunchException if a module could not be counted, and no other has any tests
     */
    public CountedSuites count() throws LaunchException, IOException, InterruptedException {
        BuildResult first = checkout.run(
                "testing",
                commit,
                TestSelection.ordinary(
                        List.of(), Set.of(), agent(/* longTimeouts= */ false, /* skipsFailures= */ false)));
        TestOutcomes outcomes = TestOutcomes.of(first);
        Set<ReportedTest> failed = outcomes.failures().keySet();
        TestOutcomes plain = again("checking the failed tests of", first, failed, Optional.empty())
                .outcomes();
        List<ReportedTest> excused = failed.stream().filter(plain::passes).toList();
        Map<String, Trouble> troubles = breakdowns(first);
        Map<String, SuiteCost> suites = suitesOf(first, outcomes, troubles);
        List<ReportedTest> retried = inAll(suites, outcomes, Reconciliation::withFailedAttempts);
        List<ReportedTest> lost = inAll(suites, outcomes, Reconciliation::missing).stream()
                .filter(test -> test.isWholeClass()
                        || !suites.get(test.module()).unfinishedFiles().isEmpty())
                .toList();
        List<ReportedTest> due = Stream.of(excused, retried, lost)
                .flatMap(List::stream)
                // a test that really hangs would get the longer timeout too
                .filter(test -> plain.timedOut().stream().noneMatch(test::isInClassOf))
                .toList();
        Run second = again("repeating tests of", first, due, agent(/* longTimeouts= */ true, !retried.isEmpty()));
        List<ReportedTest> recounted = due.stream()
                .filter(test ->
                        second.outcomes().passes(test) && second.counts().containsKey(test.module()))
                .toList();
        addSecondRun(suites, troubles, first, second, recounted);
        if (suites.isEmpty() && !troubles.isEmpty()) {
            String module = troubles.keySet().iterator().next();
            throw checkout.failure(troubles.get(module).describe(module, commit.name()), first);
        }
        List<ReportedTest> spoilt = inAll(suites, outcomes, Reconciliation::withFailedAttempts);
        suites.replaceAll((module, suite) -> without(spoilt, module, suite));
        List<ReportedTest> missing = Stream.concat(
                        spoilt.stream(), inAll(suites, outcomes, Reconciliation::missing).stream())
                .distinct()
                .toList();
        boolean flaky = !retried.isEmpty()
                || !lost.isEmpty()
                || !outcomes.retried().isEmpty()
                || !outcomes.timedOut().containsAll(recounted);
        return new CountedSuites(
                suites, outcomes, excused, recounted, missing, flaky, first.mainCode(), troubles, first);
    }

    private static Map<String, SuiteCost> suitesOf(
            BuildResult first, TestOutcomes outcomes, Map<String, Trouble> troubles) {
        Map<String, SuiteCost> suites = new LinkedHashMap<>();
        for (BuiltModule module : first.finished()) {
            try {
                read(module, first)
                        .ifPresentOrElse(
                                suite -> suites.put(module.name(), suite),
                                () -> outcomes.whyUncounted(module.name())
                                        .ifPresent(why -> troubles.put(module.name(), new Trouble(why, false))));
            } catch (IOException e) {
                troubles.put(module.name(), Trouble.ofCounts(e));
            }
        }
        return suites;
    }

    private static List<ReportedTest> inAll(
            Map<String, SuiteCost> suites, TestOutcomes outcomes, Function<Reconciliation, List<ReportedTest>> tests) {
        return suites.keySet().stream()
                .flatMap(module -> tests.apply(new Reconciliation(module, suites.get(module), outcomes)).stream())
                .toList();
    }

    /** Replaces the rows of the tests that were counted again. */
    private static void addSecondRun(
            Map<String, SuiteCost> suites,
            Map<String, Trouble> troubles,
            BuildResult first,
            Run second,
            List<ReportedTest> recounted) {
        for (BuiltModule module : first.finished()) {
            String name = module.name();
            List<ReportedTest> own = recounted.stream()
                    .filter(test -> test.module().equals(name))
                    .toList();
            if (own.isEmpty() || !first.counts().containsKey(name)) {
                continue;
            }
            try {
                ModuleCounts.read(
                                folders(module),
                                first.counts().get(name),
                                second.counts().get(name),
                                own)
                        .ifPresent(suite -> {
                            suites.put(name, suite);
                            troubles.remove(name);
                        });
            } catch (IOException e) {
                suites.remove(name);
                troubles.put(name, Trouble.ofCounts(e));
            }
        }
    }

    private static SuiteCost without(Collection<ReportedTest> tests, String module, SuiteCost suite) {
        return suite.withTests(suite.tests().stream()
                .filter(row -> tests.stream().noneMatch(test -> test.isRunOf(module, row.method())))
                .toList());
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
                TestSelection.ordinary(folders, classes, agent(longTimeouts, /* skipsFailures= */ false))
                        .without(excluded));
        if (result.counts().isEmpty() && result.breakdown().isPresent()) {
            throw checkout.failure(
                    "the tests of " + commit.name() + " did not finish: "
                            + result.breakdown().get(),
                    result);
        }
        TestOutcomes outcomes = TestOutcomes.of(result);
        Map<String, SuiteCost> suites = suitesOf(result, outcomes, new HashMap<>());
        List<ReportedTest> failed = new ArrayList<>(outcomes.failures().keySet());
        failed.addAll(inAll(suites, outcomes, Reconciliation::withFailedAttempts));
        suites.replaceAll((module, suite) -> without(failed, module, suite));
        return suites;
    }

    private Optional<SuiteAgent> agent(boolean longTimeouts, boolean skipsFailures) throws LaunchException {
        List<String> options = List.of(
                "methods=" + changedFiles,
                "timeouts=" + (longTimeouts ? "long" : "usual"),
                "failures=" + (skipsFailures ? "skip" : "count"));
        return Optional.of(new SuiteAgent(AgentJar.loadable(), classCache, options));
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
        if (result.breakdown().isEmpty() && !tests.stream().allMatch(TestOutcomes.of(result)::hasClassOf)) {
            // the build reaches a test only through another class, such as a suite
            result = checkout.run(step, commit, TestSelection.ordinary(modules, Set.of(), agent));
        }
        return new Run(TestOutcomes.of(result), result.writtenCounts());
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

    private static Optional<SuiteCost> read(BuiltModule module, BuildResult result) throws IOException {
        Path counts = result.counts().get(module.name());
        return counts == null ? Optional.empty() : ModuleCounts.read(folders(module), counts);
    }

    private static BuildFolders folders(BuiltModule module) {
        return new BuildFolders(module.folder(), module.output(), module.layout());
    }
}
