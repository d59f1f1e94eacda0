package dev.postage.report.compare.suites;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.cost.code.BuiltCode;
import dev.postage.report.measure.suite.SuiteGate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a comparison needs to know about the tests of its base commit. It has no class files and no messages of failed tests.
 *
 * @param baselines the text of each module's baseline, by the module's name
 * @param troubles the modules that should have a baseline, but do not
 * @param failing the tests that fail without the agent too
 * @param unfinished the tests that were counted only up to a failure
 * @param missing the tests that passed, but have no counts
 * @param notes what Postage changed about the build
 */
public record SavedSuites(
        Map<String, String> baselines,
        Map<String, Trouble> troubles,
        List<ReportedTest> failing,
        List<ReportedTest> unfinished,
        List<ReportedTest> skipped,
        List<ReportedTest> missing,
        BuiltCode code,
        SavedMethodCosts methodCosts,
        List<String> notes) {

    /** Turns counts into baselines, with a scratch folder for temporary files. */
    public static SavedSuites of(CountedSuites counted, Path scratch) throws IOException {
        Map<String, String> baselines = new TreeMap<>();
        Map<String, Trouble> troubles = new LinkedHashMap<>(counted.troubles());
        for (String module : counted.suites().keySet()) {
            Path folder = Files.createTempDirectory(scratch, "suite");
            Optional<Path> file = new SuiteGate(
                            folder, List.of(), Optional.empty(), Optional.of("base"), Optional.empty())
                    .save(counted.suites().get(module));
            if (file.isPresent()) {
                baselines.put(module, Files.readString(file.get()));
            } else {
                troubles.put(
                        module,
                        new Trouble(
                                "has incomplete counts: "
                                        + counted.suites()
                                                .get(module)
                                                .whyIncomplete()
                                                .get(0)
                                                .replaceFirst("\\.$", ""),
                                false));
            }
        }
        return new SavedSuites(
                baselines,
                troubles,
                counted.failing(),
                counted.unfinished(),
                List.copyOf(counted.outcomes().skipped()),
                counted.missing(),
                BuiltCode.of(counted.classes()),
                SavedMethodCosts.of(counted.suites()),
                counted.build().adjustments().notes());
    }

    /** Without the modules that another build has skipped. */
    public SavedSuites limitedTo(BuildResult build) {
        Map<String, String> tested = new TreeMap<>(baselines);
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
                reached.apply(skipped),
                reached.apply(missing),
                new BuiltCode(built),
                methodCosts,
                notes);
    }

    /** Puts a module's baseline where a {@link SuiteGate} in this directory looks for it. */
    void restore(String module, Path directory, String name) throws IOException {
        Path file = new SuiteBaseline(new Baselines(directory.resolve("baselines")), name).file();
        Files.createDirectories(file.getParent());
        Files.writeString(file, baselines.get(module));
    }

    /** Whether a test that failed or was skipped passes in another run, perhaps only because a database is up again. */
    public boolean lacksTestsOf(TestOutcomes other) {
        return Stream.concat(unfinished.stream(), skipped.stream()).anyMatch(other::passes);
    }
}
