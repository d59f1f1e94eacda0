package dev.postage.report.compare.suites;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.builds.Builds;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.TestSelection;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.result.RunawayTest;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Builds that collect the {@link RunawayTest}s whenever the base's tests run on the new code. Not thread-safe. */
final class RunawayWatch implements Builds {
    /** Each test that never ends costs the whole time limit. */
    private static final int MAX_SKIPPED = 2;

    private final Builds builds;
    private final Runaways runaways;
    private final Set<Commit> mixed = new HashSet<>();
    private final Set<ReportedTest> checked = new HashSet<>();
    private final Set<String> skipped = new TreeSet<>();
    private final Map<ReportedTest, RunawayTest> found = new LinkedHashMap<>();

    RunawayWatch(Builds builds, SavedSuites base, CountedSuites now) {
        this.builds = builds;
        this.runaways = new Runaways(
                base,
                now.classes().values().stream()
                        .flatMap(List::stream)
                        .map(CompiledClass::name)
                        .collect(Collectors.toSet()));
    }

    /** The runaway tests of all runs so far. */
    List<RunawayTest> found() {
        return List.copyOf(found.values());
    }

    @Override
    public BuildResult run(String why, Commit commit, TestSelection wanted)
            throws LaunchException, IOException, InterruptedException {
        if (!mixed.contains(commit)) {
            return builds.run(why, commit, wanted);
        }
        Set<String> excluded = new TreeSet<>(skipped);
        excluded.addAll(wanted.excluded());
        BuildResult result = builds.run(why, commit, wanted.without(excluded));
        Map<ReportedTest, RunawayTest> stopped = runaways.stoppedIn(result);
        found.putAll(stopped);
        List<String> hung = stopped.keySet().stream()
                .filter(test -> !test.isWholeClass())
                .map(test -> test.className() + "#" + test.name())
                .toList();
        if (skipped.size() < MAX_SKIPPED && skipped.addAll(hung)) {
            // the counts of the other tests were lost with the JVM
            return run("to skip a test that never ends", commit, wanted);
        }
        Map<ReportedTest, RunawayTest> suspects = runaways.failedIn(result);
        if (checked.addAll(suspects.keySet())) {
            // counted code needs more stack, memory and time
            TestSelection plain = TestSelection.ordinary(wanted.modules(), wanted.classes(), Optional.empty());
            BuildResult again = builds.run("to try old tests without the agent", commit, plain.without(excluded));
            found.putAll(again.breakdown().isPresent() ? suspects : runaways.failedIn(again));
        }
        return result;
    }

    @Override
    public Commit withTestsOf(Commit other, Commit commit) throws LaunchException, IOException, InterruptedException {
        Commit mix = builds.withTestsOf(other, commit);
        mixed.add(mix);
        return mix;
    }

    @Override
    public List<BuiltModule> build(Commit commit) throws LaunchException, IOException, InterruptedException {
        return builds.build(commit);
    }

    @Override
    public boolean isBuilt(Commit commit) {
        return builds.isBuilt(commit);
    }

    @Override
    public LaunchException failure(String reason, BuildResult result) {
        return builds.failure(reason, result);
    }
}
