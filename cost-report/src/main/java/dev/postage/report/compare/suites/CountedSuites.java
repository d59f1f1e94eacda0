package dev.postage.report.compare.suites;

import dev.postage.report.code.classes.CompiledClass;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.compare.selection.TestReach;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.cost.suite.SuiteReads;
import dev.postage.report.measure.RunBudget;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What the ordinary tests of a project cost at one commit.
 *
 * @param suites by the name of the module; without the modules in which no test ran
 * @param classes the main code of each module, including those without tests
 * @param troubles the modules whose tests could not be counted
 * @param build the first run
 */
public record CountedSuites(
        Map<String, SuiteCost> suites,
        TestStatuses tests,
        Map<String, List<CompiledClass>> classes,
        Map<String, Trouble> troubles,
        BuildResult build) {

    /** A copy with the counts of a further run in some modules, and with more tests whose data is unequal. */
    CountedSuites updated(Map<String, SuiteCost> again, List<ReportedTest> unequal) {
        Map<String, SuiteCost> all = new LinkedHashMap<>(suites);
        all.putAll(again);
        return new CountedSuites(all, tests.withUnequalData(unequal), classes, troubles, build);
    }

    /** The modules that fail without the agent too, and did not at the base. */
    List<String> newlyBroken(SavedSuites base) {
        return troubles.keySet().stream()
                .filter(module -> troubles.get(module).fails())
                .filter(module -> !base.troubles().containsKey(module)
                        || !base.troubles().get(module).fails())
                .toList();
    }

    /**
     * Returns the user's limits that apply to no test.
     *
     * @throws LimitException if one is malformed
     */
    public List<String> unmatched(List<String> limits) throws LimitException {
        List<String> names = suites.values().stream()
                .flatMap(suite -> suite.tests().stream())
                .flatMap(test -> test.names().stream())
                .toList();
        List<String> unmatched = new ArrayList<>();
        for (String limit : limits) {
            if (ScopedLimit.parse(limit).fitsNone(names)) {
                unmatched.add(limit);
            }
        }
        return unmatched;
    }

    /** Where the main code of all modules used a database or a server. */
    public SuiteReads reads() {
        return suites.values().stream().map(cost -> cost.calls().reads()).reduce(SuiteReads.NONE, SuiteReads::plus);
    }

    /** What the tests have reached, in addition to what is known about those that did not run. */
    public TestReach reach(TestReach earlier) throws IOException {
        Set<String> incomplete = Stream.concat(tests.unfinished().stream(), tests.missing().stream())
                .map(test -> CompiledClass.topLevel(test.className()))
                .collect(Collectors.toSet());
        return earlier.updatedBy(suites, build.allClasses(), incomplete);
    }

    /** The effort of running the tests, as {@link RunBudget} weighs it. */
    public long effort() {
        long effort = 0;
        for (SuiteCost suite : suites.values()) {
            effort += suite.source().jvms() * RunBudget.JVM_START
                    + suite.outside()
                            .map(work -> work.startup().plus(work.remainder()).instructions())
                            .orElse(0L)
                    + suite.tests().stream()
                            .mapToLong(test -> test.ownInAllRuns().instructions())
                            .sum();
        }
        return effort;
    }

    /** The modules with failed tests, and no counted ones. */
    public List<String> failingModules() {
        return tests.outcomes().failures().keySet().stream()
                .map(ReportedTest::module)
                .filter(module -> !suites.containsKey(module))
                .distinct()
                .toList();
    }

    /** The modules that have no counts, or none from one of their test JVMs. */
    public List<String> lackingCounts() {
        List<String> modules = new ArrayList<>(troubles.keySet());
        suites.forEach((module, suite) -> {
            if (!suite.source().unfinishedFiles().isEmpty()) {
                modules.add(module);
            }
        });
        return modules;
    }
}
