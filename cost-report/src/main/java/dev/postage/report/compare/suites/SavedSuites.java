package dev.postage.report.compare.suites;

import dev.postage.report.baseline.SavedSuite;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.code.changes.BuiltCode;
import dev.postage.report.code.classes.MainCode;
import dev.postage.report.code.loops.DataMappings;
import dev.postage.report.code.loops.ItemCall;
import dev.postage.report.code.loops.ItemCalls;
import dev.postage.report.code.tests.TestCodeUse;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.cost.suite.SuiteCost;
import dev.postage.report.runs.MethodKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a comparison needs to know about the tests of its base commit. It has no class files and no messages of failed tests.
 *
 * @param baselines by the name of their module
 * @param troubles the modules that should have a baseline, but do not
 * @param notes what Postage changed about the build
 */
public record SavedSuites(
        Map<String, SavedSuite> baselines,
        Map<String, Trouble> troubles,
        SavedOutcomes tests,
        Classes classes,
        SavedMethodCosts methodCosts,
        List<String> notes) {

    /**
     * What its class files said.
     *
     * @param itemReads the {@link ItemCall#traces} of its reads for each item
     */
    public record Classes(BuiltCode main, TestCodeUse tests, List<String> itemReads) {
        static Classes of(CountedSuites counted, DataMappings mappings) {
            ItemCalls calls = new ItemCalls(
                    MainCode.of(counted.classes()), mappings, counted.reads().paths());
            return new Classes(
                    BuiltCode.of(counted.classes()),
                    TestCodeUse.of(counted.suites().values().stream()
                            .map(SuiteCost::code)
                            .toList()),
                    ItemCall.traces(calls.all()));
        }
    }

    /** Turns counts into baselines. */
    public static SavedSuites of(CountedSuites counted, DataMappings mappings) {
        Map<String, SavedSuite> baselines = new TreeMap<>();
        Map<String, Trouble> troubles = new LinkedHashMap<>(counted.troubles());
        counted.suites().forEach((module, suite) -> {
            if (suite.isComplete()) {
                baselines.put(module, SuiteBaseline.of(suite));
            } else {
                String reason = suite.problems().whyIncomplete().getFirst().replaceFirst("\\.$", "");
                troubles.put(module, new Trouble(Trouble.Kind.OTHER, "has incomplete counts: " + reason));
            }
        });
        return new SavedSuites(
                baselines,
                troubles,
                SavedOutcomes.of(counted.tests()),
                Classes.of(counted, mappings),
                SavedMethodCosts.of(counted.suites()),
                counted.build().adjustments().notes());
    }

    /**
     * Adds an empty baseline for each module that lacks one. A shard may have had no tests in a module. Those that it
     * has there now are then simply new.
     */
    public SavedSuites withModulesOf(CountedSuites now) {
        Map<String, SavedSuite> all = new TreeMap<>(baselines);
        now.suites().forEach((module, suite) -> {
            if (!troubles.containsKey(module) && suite.isComplete()) {
                all.computeIfAbsent(module, _ -> SuiteBaseline.of(suite.withTests(List.of())));
            }
        });
        return new SavedSuites(all, troubles, tests, classes, methodCosts, notes);
    }

    /** A copy with only the counts of a further run, whose table of methods extends this one's. */
    SavedSuites recounted(Map<String, SuiteCost> suites) {
        return recounted(suites, methodCosts.methods());
    }

    /** The same, for a table that has been extended before. */
    SavedSuites recounted(Map<String, SuiteCost> suites, List<MethodKey> methods) {
        return with(suites, Map.of(), methods);
    }

    /** A copy with the counts of a further run in some modules. */
    SavedSuites updated(Map<String, SuiteCost> suites) {
        return with(suites, baselines, methodCosts.methods());
    }

    private SavedSuites with(Map<String, SuiteCost> suites, Map<String, SavedSuite> others, List<MethodKey> methods) {
        Map<String, SavedSuite> again = new TreeMap<>(others);
        suites.forEach((module, suite) -> again.put(module, SuiteBaseline.of(suite)));
        SavedMethodCosts costs = SavedMethodCosts.of(suites, methods);
        if (!others.isEmpty()) {
            methodCosts.rows().forEach(costs.rows()::putIfAbsent);
            methodCosts.background().forEach(costs.background()::putIfAbsent);
        }
        return new SavedSuites(again, troubles, tests, classes, costs, notes);
    }

    /** Without the modules that another build has skipped. */
    public SavedSuites limitedTo(BuildResult build) {
        Map<String, SavedSuite> tested = new TreeMap<>(baselines);
        tested.keySet().removeAll(build.unreached());
        Map<String, Map<String, List<BuiltCode.Method>>> built =
                new TreeMap<>(classes.main().modules());
        built.keySet()
                .removeIf(module -> !build.unreached().isEmpty()
                        && build.folders(List.of(module)).isEmpty());
        SavedOutcomes reached = tests.map(some -> some.stream()
                .filter(test -> !build.unreached().contains(test.module()))
                .toList());
        Classes kept = new Classes(new BuiltCode(built), classes.tests(), classes.itemReads());
        return new SavedSuites(tested, troubles, reached, kept, methodCosts, notes);
    }

    /**
     * Whether another run got further with this commit's tests, perhaps only because of something outside the
     * repository: a database that is up again, or a file that lists the tests to run.
     */
    public boolean lacksTestsOf(TestOutcomes other) {
        Set<ReportedTest> known =
                Stream.concat(tests.ran().stream(), tests.skipped().stream()).collect(Collectors.toSet());
        return Stream.concat(tests.unfinished().stream(), tests.skipped().stream())
                        .anyMatch(other::passes)
                || other.ran()
                        .anyMatch(test ->
                                !known.contains(test) && classes.tests().leftOut(test.className(), test.method()));
    }
}
