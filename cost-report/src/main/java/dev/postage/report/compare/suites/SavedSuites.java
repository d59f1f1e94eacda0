package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.cost.code.changes.BuiltCode;
import dev.postage.report.cost.code.classes.MainCode;
import dev.postage.report.cost.code.loops.DataMappings;
import dev.postage.report.cost.code.loops.ItemCall;
import dev.postage.report.cost.code.loops.ItemCalls;
import dev.postage.report.cost.code.tests.TestCodeUse;
import dev.postage.report.cost.suite.SuiteCost;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a comparison needs to know about the tests of its base commit. It has no class files and no messages of failed tests.
 *
 * @param baselines by the name of their module
 * @param troubles the modules that should have a baseline, but do not
 * @param failing the tests that fail without the agent too
 * @param unfinished the tests that were counted only up to a failure
 * @param ran the tests that passed or failed
 * @param missing the tests that passed, but have no counts
 * @param itemReads the {@link ItemCall#traces} of its reads for each item
 * @param notes what Postage changed about the build
 */
public record SavedSuites(
        Map<String, SavedSuite> baselines,
        Map<String, Trouble> troubles,
        List<ReportedTest> failing,
        List<ReportedTest> unfinished,
        List<ReportedTest> ran,
        List<ReportedTest> skipped,
        List<ReportedTest> missing,
        BuiltCode code,
        TestCodeUse testCode,
        SavedMethodCosts methodCosts,
        List<String> itemReads,
        List<String> notes) {

    /** Turns counts into baselines, without the reads that only mapper files declare. */
    public static SavedSuites of(CountedSuites counted) {
        return of(counted, DataMappings.NONE);
    }

    /** The same with those reads. */
    public static SavedSuites of(CountedSuites counted, DataMappings mappings) {
        Map<String, SavedSuite> baselines = new TreeMap<>();
        Map<String, Trouble> troubles = new LinkedHashMap<>(counted.troubles());
        counted.suites().forEach((module, suite) -> {
            if (suite.isComplete()) {
                baselines.put(module, SuiteBaseline.of(suite));
            } else {
                String reason = suite.whyIncomplete().get(0).replaceFirst("\\.$", "");
                troubles.put(module, new Trouble("has incomplete counts: " + reason, false));
            }
        });
        return new SavedSuites(
                baselines,
                troubles,
                counted.failing(),
                counted.unfinished(),
                counted.outcomes().ran().toList(),
                List.copyOf(counted.outcomes().skipped()),
                counted.missing(),
                BuiltCode.of(counted.classes()),
                TestCodeUse.of(
                        counted.suites().values().stream().map(SuiteCost::code).toList()),
                SavedMethodCosts.of(counted.suites()),
                ItemCall.traces(new ItemCalls(
                                MainCode.of(counted.classes()),
                                mappings,
                                counted.reads().paths())
                        .all()),
                counted.build().adjustments().notes());
    }

    /** A shard may have had no tests in a module. Those that it has there now are then simply new. */
    public SavedSuites withModulesOf(CountedSuites now) {
        Map<String, SavedSuite> all = new TreeMap<>(baselines);
        now.suites().forEach((module, suite) -> {
            if (!troubles.containsKey(module) && suite.isComplete()) {
                all.computeIfAbsent(module, name -> SuiteBaseline.of(suite.withTests(List.of())));
            }
        });
        return new SavedSuites(
                all,
                troubles,
                failing,
                unfinished,
                ran,
                skipped,
                missing,
                code,
                testCode,
                methodCosts,
                itemReads,
                notes);
    }

    /** The same with only the counts of a further run, whose table of methods extends this one's. */
    SavedSuites recounted(Map<String, SuiteCost> suites) {
        return with(suites, Map.of());
    }

    /** The same with the counts of a further run in some modules. */
    SavedSuites updated(Map<String, SuiteCost> suites) {
        return with(suites, baselines);
    }

    private SavedSuites with(Map<String, SuiteCost> suites, Map<String, SavedSuite> others) {
        Map<String, SavedSuite> again = new TreeMap<>(others);
        suites.forEach((module, suite) -> again.put(module, SuiteBaseline.of(suite)));
        SavedMethodCosts costs = SavedMethodCosts.of(suites, methodCosts.methods());
        if (!others.isEmpty()) {
            methodCosts.rows().forEach(costs.rows()::putIfAbsent);
            methodCosts.background().forEach(costs.background()::putIfAbsent);
        }
        return new SavedSuites(
                again, troubles, failing, unfinished, ran, skipped, missing, code, testCode, costs, itemReads, notes);
    }

    /** Without the modules that another build has skipped. */
    public SavedSuites limitedTo(BuildResult build) {
        Map<String, SavedSuite> tested = new TreeMap<>(baselines);
        tested.keySet().removeAll(build.unreached());
        Map<String, Map<String, List<BuiltCode.Method>>> built = new TreeMap<>(code.modules());
        built.keySet()
                .removeIf(module -> !build.unreached().isEmpty()
                        && build.folders(List.of(module)).isEmpty());
        UnaryOperator<List<ReportedTest>> reached = tests -> tests.stream()
                .filter(test -> !build.unreached().contains(test.module()))
                .toList();
        return new SavedSuites(
                tested,
                troubles,
                reached.apply(failing),
                reached.apply(unfinished),
                reached.apply(ran),
                reached.apply(skipped),
                reached.apply(missing),
                new BuiltCode(built),
                testCode,
                methodCosts,
                itemReads,
                notes);
    }

    /**
     * Whether another run got further with this commit's tests, perhaps only because of something outside the
     * repository: a database that is up again, or a file that lists the tests to run.
     */
    public boolean lacksTestsOf(TestOutcomes other) {
        Set<ReportedTest> known = Stream.concat(ran.stream(), skipped.stream()).collect(Collectors.toSet());
        return Stream.concat(unfinished.stream(), skipped.stream()).anyMatch(other::passes)
                || other.ran()
                        .anyMatch(test -> !known.contains(test) && testCode.leftOut(test.className(), test.method()));
    }
}
