package dev.postage.report.cli.upgrade;

import dev.postage.report.cli.releases.BuiltModule;
import dev.postage.report.cli.releases.SuiteAgent;
import dev.postage.report.cli.releases.TestResults;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.cost.code.CompiledClass;
import dev.postage.report.cost.code.ProjectCode;
import dev.postage.report.launch.AgentJar;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.Secrets;
import dev.postage.report.measure.suite.BuildFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the ordinary tests of a commit. The agent slows tests down, so those that fail run again without it. If that clears a
 * timeout, the test is counted once more with a longer one, because a count that was cut short could hide a regression.
 *
 * @param scratch a folder for counts files and instrumented classes
 */
record SuiteCounter(Checkout checkout, Commit commit, Path scratch) {

    /** @param counts the folder of each module's counts files, by its name */
    private record Run(
            TestOutcomes outcomes,
            Map<String, Path> counts,
            Map<String, BuildFolders> builds,
            Optional<String> breakdown) {}

    /**
     * Builds the commit if necessary, and runs its tests.
     *
     * @param classes those that must run; empty for all
     * @throws LaunchException if the tests did not run to their end, or ran without the agent
     */
    CountedSuites count(Set<String> classes) throws LaunchException, IOException, InterruptedException {
        Run first = run("running the tests of ", classes, agent(false));
        if (first.breakdown().isPresent()) {
            throw new LaunchException("the tests of " + commit.name() + " did not finish: "
                    + first.breakdown().get());
        }
        Set<ReportedTest> failed = first.outcomes().failures().keySet();
        TestOutcomes plain =
                again("checking the failed tests of ", failed, Optional.empty()).outcomes();
        List<ReportedTest> excused = failed.stream().filter(plain::passes).toList();
        List<ReportedTest> slow = first.outcomes().timedOut().stream()
                .filter(excused::contains)
                // a test that really hangs would get the longer timeout too
                .filter(test -> plain.timedOut().stream().noneMatch(test::isInClassOf))
                .toList();
        Run patient = again("counting the slow tests of ", slow, agent(true));
        List<ReportedTest> recounted =
                slow.stream().filter(patient.outcomes()::passes).toList();
        return new CountedSuites(
                suites(first, patient, recounted), first.outcomes(), excused, recounted, mainCode(first));
    }

    private static ProjectCode mainCode(Run run) throws IOException {
        List<CompiledClass> classes = new ArrayList<>();
        for (BuildFolders build : run.builds().values()) {
            classes.addAll(build.classes(false));
        }
        return ProjectCode.ofBuild(classes);
    }

    private Optional<SuiteAgent> agent(boolean longTimeouts) throws LaunchException {
        return Optional.of(new SuiteAgent(AgentJar.find(), scratch.resolve("suite.classes"), longTimeouts));
    }

    /** A run that breaks down proves nothing, so it counts as one without tests. */
    private Run again(String step, Collection<ReportedTest> tests, Optional<SuiteAgent> agent)
            throws LaunchException, IOException, InterruptedException {
        Run none = new Run(new TestOutcomes(Set.of(), Set.of(), Map.of()), Map.of(), Map.of(), Optional.empty());
        Run run = tests.isEmpty() ? none : run(step, ReportedTest.classesOf(tests), agent);
        return run.breakdown().isPresent() ? none : run;
    }

    private Run run(String step, Set<String> classes, Optional<SuiteAgent> agent)
            throws LaunchException, IOException, InterruptedException {
        Checkout.Side side = checkout.build(commit);
        checkout.announce(step + commit.name());
        TestResults results = side.build().unitTests(side.modules(), classes, agent);
        Map<String, Path> counts = new LinkedHashMap<>();
        Map<String, BuildFolders> builds = new LinkedHashMap<>();
        for (BuiltModule module : side.modules()) {
            Path kept = Files.createTempDirectory(scratch, "run").resolve("counts");
            if (Files.isDirectory(SuiteAgent.counts(module))) {
                Files.move(SuiteAgent.counts(module), kept);
            }
            counts.put(module.name(), kept);
            builds.put(module.name(), new BuildFolders(module.folder(), module.output()));
        }
        Secrets secrets = Secrets.inEnvironment(System.getenv(), side.checkout());
        return new Run(TestOutcomes.of(results, side.modules(), secrets), counts, builds, results.breakdown());
    }

    private Map<String, SuiteCost> suites(Run first, Run patient, List<ReportedTest> recounted)
            throws LaunchException, IOException {
        Map<String, SuiteCost> suites = new LinkedHashMap<>();
        for (String module : first.counts().keySet()) {
            Path counts = first.counts().get(module);
            Optional<SuiteCost> suite =
                    recounted.stream().anyMatch(test -> test.module().equals(module))
                            ? ModuleCounts.read(
                                    first.builds().get(module),
                                    counts,
                                    patient.counts().get(module),
                                    row -> recounted.stream().anyMatch(test -> test.isRunOf(module, row)))
                            : ModuleCounts.read(first.builds().get(module), counts);
            List<ReportedTest> ran = first.outcomes().ranIn(module);
            if (suite.isEmpty() && !ran.isEmpty()) {
                throw notCounted(ran.get(0));
            }
            suite.ifPresent(cost -> suites.put(module, cost));
        }
        return suites;
    }

    private LaunchException notCounted(ReportedTest example) {
        return new LaunchException("tests of " + commit.name() + ", such as " + example.className()
                + ", ran but were not counted. They must run in a forked JVM (Surefire's forkCount must not be 0,"
                + " and it must not set debugForkedProcess), with a test framework that the agent knows");
    }
}
