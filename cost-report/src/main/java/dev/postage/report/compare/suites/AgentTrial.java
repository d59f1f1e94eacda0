package dev.postage.report.compare.suites;

import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.BuildResult.Status;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.InPlaceBuild.Attempt;
import dev.postage.report.compare.builds.SuiteAgent;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.launch.LaunchException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tries to prove that the agent has caused the failures in a run of the user's own build: they come back with it, and
 * not without it. The tests run in the private copy, because in place they could pass on the files that the failed run
 * has left behind. Not thread-safe.
 */
final class AgentTrial {

    /** Whose fault the failures are. */
    enum Cause {
        AGENT,
        /** The failures come back without the agent. */
        PROJECT,
        /** The failures do not come back with the agent. */
        FLAKY
    }

    private final SuiteCounter copy;
    private final Attempt attempt;
    /** The tests that have failed, if only at first. One without a class stands for its module's crashed JVM. */
    private final Set<ReportedTest> suspects = new HashSet<>();

    private Optional<BuildResult> plain = Optional.empty();

    AgentTrial(SuiteCounter copy, Attempt attempt) {
        this.copy = copy;
        this.attempt = attempt;
        BuildResult result = attempt.result();
        if (attempt.passed()) {
            suspects.addAll(TestOutcomes.of(result).failures().keySet());
            return;
        }
        for (BuiltModule module : result.modules()) {
            if (hasCrashed(result, module.name())) {
                suspects.add(new ReportedTest(module.name(), "", ""));
            }
            for (BuildResult.Outcome test : result.outcomes()) {
                boolean stumbled = test.status() == Status.FAILED || test.status() == Status.RETRIED;
                if (stumbled && test.module().equals(module.folder())) {
                    suspects.add(new ReportedTest(module.name(), test.className(), test.name()));
                }
            }
        }
        Set<ReportedTest> retried = TestOutcomes.of(result).retried();
        if (!attempt.retriesFail() && !retried.containsAll(suspects)) {
            // the build tolerates these, and has failed because of the others
            suspects.removeAll(retried);
        }
    }

    /** Runs the failed classes alone, which is quick. Only if that proves nothing does it run their whole modules. */
    Cause run() throws LaunchException, IOException, InterruptedException {
        if (suspects.isEmpty()) {
            return Cause.PROJECT;
        }
        if (suspects.stream().noneMatch(AgentTrial::isCrash)) {
            Set<String> classes = ReportedTest.classesOf(suspects);
            BuildResult without = withoutAgent(classes);
            // the build may reach a test only through another class, such as a suite
            boolean reached = suspects.stream().allMatch(TestOutcomes.of(without)::hasClassOf);
            if (reached && !holdsForEnough(test -> passes(without, test))) {
                return Cause.PROJECT;
            }
            if (reached && isProof(withAgent(classes), without)) {
                return Cause.AGENT;
            }
        }
        BuildResult with = withAgent(Set.of());
        if (!holdsForEnough(test -> fails(with, test))) {
            return Cause.FLAKY;
        }
        return isProof(with, withoutAgent(Set.of())) ? Cause.AGENT : Cause.PROJECT;
    }

    /** The latest run without the agent. */
    Optional<BuildResult> plain() {
        return plain;
    }

    private boolean isProof(BuildResult with, BuildResult without) {
        return holdsForEnough(test -> fails(with, test) && passes(without, test));
    }

    /**
     * Whether a condition holds for enough of the suspect tests. Any one failure may be what has failed a build. A
     * build that ignores them only has its reports to correct.
     */
    private boolean holdsForEnough(Predicate<ReportedTest> condition) {
        return attempt.passed()
                ? suspects.stream().anyMatch(condition)
                : suspects.stream().allMatch(condition);
    }

    private BuildResult withoutAgent(Set<String> classes) throws LaunchException, IOException, InterruptedException {
        plain = Optional.of(copy.builds().run(SuiteCounter.CHECKING, copy.commit(), tests(classes, Optional.empty())));
        return plain.get();
    }

    private BuildResult withAgent(Set<String> classes) throws LaunchException, IOException, InterruptedException {
        Optional<SuiteAgent> agent = copy.agent(/* longTimeouts= */ false, /* skipsFailures= */ false);
        TestSelection tests = tests(classes, agent.map(SuiteAgent::asInPlace));
        return copy.builds().run("to see if they fail again with the agent", copy.commit(), tests);
    }

    private TestSelection tests(Set<String> classes, Optional<SuiteAgent> agent) {
        List<Path> modules = attempt.result()
                .folders(suspects.stream().map(ReportedTest::module).toList());
        return TestSelection.ordinary(modules, classes, agent);
    }

    private static boolean passes(BuildResult run, ReportedTest test) {
        if (isCrash(test)) {
            return run.finished().stream().anyMatch(module -> module.name().equals(test.module()));
        }
        return TestOutcomes.of(run).passes(test) && !fails(run, test);
    }

    private static boolean fails(BuildResult run, ReportedTest test) {
        TestOutcomes outcomes = TestOutcomes.of(run);
        return hasCrashed(run, test.module())
                || outcomes.failures().containsKey(test)
                || outcomes.retried().contains(test);
    }

    private static boolean isCrash(ReportedTest test) {
        return test.className().isEmpty();
    }

    private static boolean hasCrashed(BuildResult run, String module) {
        return run.failures().containsKey(module) && run.failures().get(module).inTests();
    }
}
