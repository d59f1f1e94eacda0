package dev.postage.report.compare.suites;

import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.SuiteBaseline;
import dev.postage.report.compare.builds.BuildResult;
import dev.postage.report.cost.code.ChangedMethods;
import dev.postage.report.cost.code.CodeChange;
import dev.postage.report.cost.code.CompiledClass;
import dev.postage.report.cost.code.Inventory;
import dev.postage.report.cost.code.MainResources;
import dev.postage.report.cost.code.ProjectCode;
import dev.postage.report.cost.code.Renames;
import dev.postage.report.cost.code.SavedCode;
import dev.postage.report.cost.code.SavedMethod;
import dev.postage.report.measure.suite.SuiteGate;
import dev.postage.report.runs.SourceNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a comparison needs to know about the tests of its base commit. It has no class files and no messages of failed tests.
 *
 * @param baselines the text of each module's baseline, by the module's name
 * @param troubles the modules that should have a baseline, but do not
 * @param failing the tests that fail without the agent too
 * @param unfinished the tests that were counted only up to a failure
 * @param methods the main code by module and class
 * @param notes what Postage changed about the build
 */
public record SavedSuites(
        Map<String, String> baselines,
        Map<String, Trouble> troubles,
        List<ReportedTest> failing,
        List<ReportedTest> unfinished,
        List<ReportedTest> skipped,
        Map<String, Map<String, List<Method>>> methods,
        List<String> notes) {

    record Method(String name, String digest) {}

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
        Map<String, Map<String, List<Method>>> methods = new TreeMap<>();
        counted.classes().forEach((module, classes) -> methods.put(module, methods(ProjectCode.ofBuild(classes))));
        return new SavedSuites(
                baselines,
                troubles,
                counted.failing(),
                counted.unfinished(),
                List.copyOf(counted.outcomes().skipped()),
                methods,
                counted.build().adjustments().notes());
    }

    private static Map<String, List<Method>> methods(ProjectCode code) {
        Map<String, List<Method>> all = new TreeMap<>();
        SavedCode.NONE
                .completedBy(code, SavedCode.NONE, true)
                .inventory()
                .unloaded()
                .forEach((name, saved) -> all.put(
                        name,
                        saved.stream()
                                .map(method -> new Method(method.name(), method.digest()))
                                .toList()));
        return all;
    }

    /** The {@link ChangedMethods} of the whole project since this commit. Of the classes that share a name, one that has changed is compared. */
    List<CodeChange> changedMethods(Map<String, List<CompiledClass>> now) {
        SortedMap<String, List<SavedMethod>> all = new TreeMap<>();
        Map<String, CompiledClass> compiled = new TreeMap<>();
        Set<String> modules = new TreeSet<>(methods.keySet());
        modules.addAll(now.keySet());
        for (String module : modules) {
            List<CompiledClass> classes = now.getOrDefault(module, List.of());
            Map<String, List<Method>> earlier = methods.getOrDefault(module, Map.of());
            Map<String, List<Method>> later = methods(ProjectCode.ofBuild(classes));
            Predicate<String> changed =
                    name -> later.containsKey(name) && !later.get(name).equals(earlier.get(name));
            earlier.forEach((name, saved) ->
                    all.merge(name, outlines(saved), (other, own) -> changed.test(name) ? own : other));
            classes.forEach(type -> compiled.merge(
                    type.name(), type, (other, own) -> changed.test(SourceNames.stable(type.name())) ? own : other));
        }
        ProjectCode code = ProjectCode.ofBuild(List.copyOf(compiled.values()));
        SavedCode before = new SavedCode(Collections.emptySortedMap(), new Inventory(all, true, MainResources.UNKNOWN));
        return ChangedMethods.between(new Renames(before, code).code(), code);
    }

    private static List<SavedMethod> outlines(List<Method> methods) {
        return methods.stream()
                .map(method -> SavedMethod.outline(method.name(), "", method.digest()))
                .toList();
    }

    /** Without the modules that another build has skipped. */
    public SavedSuites limitedTo(BuildResult build) {
        Map<String, String> tested = new TreeMap<>(baselines);
        tested.keySet().removeAll(build.unreached());
        Map<String, Map<String, List<Method>>> built = new TreeMap<>(methods);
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
                built,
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
