package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.Builds;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the ordinary tests of a commit. The agent slows tests down, so those that fail run again without it. Those
 * that then pass are counted once more, with longer timeouts, because a count that was cut short could hide a
 * regression. So are the tests that the build has retried, and those whose counts were lost.
 *
 * <p>A failed test first runs with its class alone. If it passes there, all tests of the first run follow in the same
 * order, because a test that fails only after another has left state behind is still broken. A test that passes without
 * the agent, but never with it, keeps its count up to the failure, and fails only if that count already breaks a limit.
 */
public record SuiteCounter(Builds builds, Commit commit, SuiteAgent agent) {
    static final String CHECKING = "to try failed tests without the agent";

    /**
     * @param counts the folders that have counts files, by module
     * @param broken the modules that did not finish
     */
    private record Run(TestOutcomes outcomes, Map<String, Path> counts, Set<String> broken) {
        static final Run NONE = new Run(new TestOutcomes(Set.of(), Set.of(), Set.of(), Map.of()), Map.of(), Set.of());

        static Run of(BuildResult result) throws IOException {
            return new Run(
                    TestOutcomes.of(result),
                    result.tests().writtenCounts(),
                    result.failures().keySet());
        }
    }

    /**
     * Builds the commit if necessary, and runs the tests that the change can reach.
     *
     * @param inShard a shard may have got only tests that cannot be counted, which is not an error if a module finishes
     * @throws LaunchException if a module could not be counted, and no other has any tests
     */
    public CountedSuites count(String why, boolean inShard) throws LaunchException, IOException, InterruptedException {
        return requireTests(countWhatRuns(why, inShard), inShard, "");
    }

    /** Counts the base. It may be broken if the change cannot affect the product, and so needs no check. */
    public CountedSuites countBase(String why, boolean inShard, ChangedFiles files)
            throws LaunchException, IOException, InterruptedException {
        CountedSuites counted = countWhatRuns(why, inShard);
        return files.areTestsOrDocuments()
                ? counted
                : requireTests(
                        counted,
                        inShard,
                        ". To check your change, compare it with the last commit"
                                + " that works, as in 'postage compare " + commit.hash() + "~1'");
    }

    /**
     * Completes a first run that was made elsewhere.
     *
     * @param plain a run without the agent that includes its failed tests
     */
    CountedSuites count(BuildResult first, Optional<BuildResult> plain, boolean inShard)
            throws LaunchException, IOException, InterruptedException {
        return requireTests(complete(first, plain.isPresent() ? Run.of(plain.get()) : Run.NONE, inShard), inShard, "");
    }

    private CountedSuites countWhatRuns(String why, boolean inShard)
            throws LaunchException, IOException, InterruptedException {
        BuildResult first = builds.run(
                why,
                commit,
                TestSelection.ordinary(
                        List.of(), Set.of(), agent(/* longTimeouts= */ false, /* skipsFailures= */ false)));
        return complete(first, withoutAgent(first, TestOutcomes.of(first)), inShard);
    }

    private CountedSuites complete(BuildResult first, Run uncounted, boolean inShard)
            throws LaunchException, IOException, InterruptedException {
        TestOutcomes outcomes = TestOutcomes.of(first);
        Set<ReportedTest> failed = outcomes.failures().keySet();
        TestOutcomes plain = uncounted.outcomes();
        ModuleSuites counts = new ModuleSuites(first, outcomes, troubles(first, uncounted));
        Map<ReportedTest, TestStatus> statuses = new LinkedHashMap<>();
        failed.forEach(test -> statuses.put(test, plain.passes(test) ? TestStatus.CUT_SHORT : TestStatus.FAILING));
        counts.find(Reconciliation::withFailedAttempts).forEach(test -> statuses.put(test, TestStatus.RETRIED));
        counts.find(Reconciliation::lost).forEach(test -> statuses.putIfAbsent(test, TestStatus.LOST));
        boolean erratic = statuses.size() > failed.size() || !outcomes.retried().isEmpty();
        List<ReportedTest> recounted = repair(first, plain, counts, statuses);
        if (inShard) {
            // only tests have failed, and the module's passing ones may be in other shards
            counts.troubles()
                    .keySet()
                    .removeIf(module -> !first.failures().containsKey(module)
                            && outcomes.passed().stream()
                                    .noneMatch(test -> test.module().equals(module)));
        }
        List<ReportedTest> spoilt = counts.find(Reconciliation::withFailedAttempts);
        counts.drop(spoilt);
        Stream.concat(spoilt.stream(), counts.find(Reconciliation::missing).stream())
                .forEach(test -> statuses.put(test, TestStatus.MISSING));
        boolean flaky = erratic || !outcomes.timedOut().containsAll(recounted);
        return new CountedSuites(
                counts.suites(),
                new TestStatuses(outcomes, statuses, flaky),
                first.mainCode(),
                counts.troubles(),
                first);
    }

    /** Counts the tests again that can pass, and returns those that did. */
    private List<ReportedTest> repair(
            BuildResult first, TestOutcomes plain, ModuleSuites counts, Map<ReportedTest, TestStatus> statuses)
            throws LaunchException, IOException, InterruptedException {
        List<ReportedTest> due = statuses.keySet().stream()
                .filter(test -> statuses.get(test) != TestStatus.FAILING)
                // a test that really hangs would get the longer timeout too
                .filter(test -> plain.timedOut().stream().noneMatch(test::isInClassOf))
                .toList();
        Run second = again(
                "to repeat incomplete counts",
                first,
                due,
                agent(/* longTimeouts= */ true, statuses.containsValue(TestStatus.RETRIED)));
        List<ReportedTest> recounted = due.stream()
                .filter(test ->
                        second.outcomes().passes(test) && second.counts().containsKey(test.module()))
                .toList();
        counts.replace(recounted, second.counts());
        recounted.forEach(test -> statuses.put(test, TestStatus.RECOUNTED));
        return recounted;
    }

    private CountedSuites requireTests(CountedSuites counted, boolean inShard, String remedy) throws LaunchException {
        if ((!inShard || counted.build().finished().isEmpty())
                && counted.suites().isEmpty()
                && !counted.troubles().isEmpty()) {
            String module = counted.troubles().keySet().iterator().next();
            throw builds.failure(
                    counted.troubles().get(module).describe(module, commit.name()) + remedy, counted.build());
        }
        return counted;
    }

    /**
     * Runs some tests of the modules in these folders, and returns the costs of those that finished, by module. The
     * same run builds the commit if necessary.
     *
     * @param classes as in {@link TestSelection}, like {@code excluded}
     * @throws LaunchException if the commit does not build, or the tests of a module break down
     */
    Map<String, SuiteCost> recount(
            String why,
            List<Path> folders,
            Collection<String> classes,
            Collection<String> excluded,
            boolean longTimeouts)
            throws LaunchException, IOException, InterruptedException {
        if (folders.isEmpty()) {
            return Map.of();
        }
        BuildResult result = builds.run(
                why,
                commit,
                TestSelection.ordinary(folders, classes, agent(longTimeouts, /* skipsFailures= */ false))
                        .without(excluded));
        if (result.tests().counts().isEmpty() && result.breakdown().isPresent()) {
            throw builds.failure(
                    "the tests of " + commit.name() + " did not finish: "
                            + result.breakdown().get(),
                    result);
        }
        TestOutcomes outcomes = TestOutcomes.of(result);
        ModuleSuites counts = new ModuleSuites(result, outcomes, Map.of());
        counts.drop(counts.find(Reconciliation::withFailedAttempts));
        counts.drop(outcomes.failures().keySet());
        return counts.suites();
    }

    Optional<SuiteAgent> agent(boolean longTimeouts, boolean skipsFailures) {
        return Optional.of(agent.with(
                "timeouts=" + (longTimeouts ? "long" : "usual"), "failures=" + (skipsFailures ? "skip" : "count")));
    }

    /** Runs the classes of some tests of another run. */
    private Run again(String why, BuildResult first, Collection<ReportedTest> tests, Optional<SuiteAgent> agent)
            throws LaunchException, IOException, InterruptedException {
        if (tests.isEmpty()) {
            return Run.NONE;
        }

        List<Path> modules =
                first.folders(tests.stream().map(ReportedTest::module).toList());
        BuildResult result =
                builds.run(why, commit, TestSelection.ordinary(modules, ReportedTest.classesOf(tests), agent));
        if (result.breakdown().isEmpty() && !tests.stream().allMatch(TestOutcomes.of(result)::hasClassOf)) {
            // the build reaches a test only through another class, such as a suite
            result = builds.run(why, commit, TestSelection.ordinary(modules, Set.of(), agent));
        }
        return Run.of(result);
    }

    /**
     * Runs tests without the agent, to see whose fault the failures are. The failed classes alone can confirm a failure
     * but not clear it, because another test, even of another module, may leave behind the state that causes it.
     */
    private Run withoutAgent(BuildResult first, TestOutcomes outcomes)
            throws LaunchException, IOException, InterruptedException {
        Set<ReportedTest> failed = outcomes.failures().keySet();
        List<String> crashed = first.failures().keySet().stream()
                .filter(module -> first.failures().get(module).inTests())
                .toList();
        // a timeout is usually the agent's fault, so running its class first would only add a build
        if (crashed.isEmpty() && outcomes.timedOut().isEmpty()) {
            Run alone = again(CHECKING, first, failed, Optional.empty());
            if (failed.stream().noneMatch(alone.outcomes()::passes)
                    || outcomes.ran().allMatch(alone.outcomes()::hasClassOf)) {
                return alone;
            }
        }
        List<Path> modules = first.folders(Stream.concat(outcomes.ran().map(ReportedTest::module), crashed.stream())
                .collect(Collectors.toSet()));
        return Run.of(builds.run(
                "to try all tests without the agent",
                commit,
                TestSelection.ordinary(modules, Set.of(), Optional.empty())));
    }

    private static Map<String, Trouble> troubles(BuildResult first, Run plain) {
        Map<String, Trouble> troubles = new LinkedHashMap<>();
        first.failures()
                .forEach((module, failure) ->
                        troubles.put(module, Trouble.of(failure, plain.broken().contains(module))));
        return troubles;
    }
}
