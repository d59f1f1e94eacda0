package dev.postage.report.compare.scenarios;

import dev.postage.report.check.junit.BenchmarkInputs;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.tools.FileTree;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.config.selection.Benchmarks;
import dev.postage.report.config.selection.ScenarioSelection;
import dev.postage.report.cost.Expectation;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.Clock;
import dev.postage.report.launch.Program;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.launch.jmh.BenchmarkSuite;
import dev.postage.report.runs.ThreadFilter;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The benchmarks of one module at one commit: those in its {@code postage.yaml}, or else all that it has compiled.
 *
 * @param selection empty if it has none
 * @param listed whether {@code postage.yaml} has chosen them
 * @param inputs for each case, a digest of the code that it can reach
 * @param notes where the selection falls short of what the module has
 */
public record ModuleBenchmarks(
        Optional<ScenarioSelection> selection,
        boolean listed,
        Map<String, String> inputs,
        BenchmarkCode code,
        List<String> notes) {
    static final ModuleBenchmarks NONE =
            new ModuleBenchmarks(Optional.empty(), false, Map.of(), BenchmarkCode.NONE, List.of());

    /** The modules that have compiled benchmarks, or have their sources and JMH, so that they should have. */
    public static List<BuiltModule> mayExistIn(List<BuiltModule> modules) throws IOException {
        List<BuiltModule> found = new ArrayList<>();
        for (BuiltModule module : modules) {
            if (mayExistIn(module)) {
                found.add(module);
            }
        }
        return found;
    }

    /** Whether a module's {@code postage.yaml} lists benchmarks, which may be on any class path. */
    public static boolean areListedIn(BuiltModule module) {
        try {
            return ProjectScenarios.existIn(module)
                    && ProjectScenarios.configuration(module).scenarios().stream()
                            .anyMatch(scenario -> BenchmarkCase.isOne(scenario.plan()));
        } catch (ConfigurationException _) {
            // the tests get their verdict first, and the scenarios then report this
            return false;
        }
    }

    private static boolean mayExistIn(BuiltModule module) throws IOException {
        return hasList(module) || (module.classPaths().declared().contains("jmh-core") && hasSources(module));
    }

    private static boolean hasSources(BuiltModule module) throws IOException {
        for (Path source : FileTree.files(module.folder().resolve("src"), "*.{java,kt}")) {
            if (Files.readString(source, StandardCharsets.ISO_8859_1).contains("org.openjdk.jmh.annotations")) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasList(BuiltModule module) {
        return ownEntries(module).stream()
                .anyMatch(entry -> Files.isRegularFile(entry.resolve("META-INF").resolve("BenchmarkList")));
    }

    private static List<Path> ownEntries(BuiltModule module) {
        return module.classPaths().benchmarks().stream()
                .filter(entry -> entry.startsWith(module.folders().output())
                        || module.folders().layout().classFolders().contains(entry))
                .toList();
    }

    /** The module's commit must be the current one. */
    public static ModuleBenchmarks of(BuiltModule module) throws ConfigurationException, IOException {
        if (ProjectScenarios.existIn(module)) {
            Configuration configuration = ProjectScenarios.configuration(module);
            List<ConfiguredScenario> cases = configuration.scenarios().stream()
                    .filter(scenario -> BenchmarkCase.isOne(scenario.plan()))
                    .toList();
            if (!cases.isEmpty()) {
                return of(
                        new ScenarioSelection(
                                configuration,
                                cases.stream()
                                        .filter(ConfiguredScenario::byDefault)
                                        .toList()),
                        true,
                        List.of());
            }
        }
        try {
            return mayExistIn(module) ? found(module) : NONE;
        } catch (IllegalArgumentException e) {
            return new ModuleBenchmarks(
                    Optional.empty(),
                    false,
                    Map.of(),
                    BenchmarkCode.NONE,
                    List.of(module.label("benchmarks") + " were not checked: " + e.getMessage() + "."));
        }
    }

    private static ModuleBenchmarks found(BuiltModule module) throws IOException {
        String classPath = module.classPaths().benchmarks().stream()
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        Program jmh = new Program(List.of("-cp", classPath, BenchmarkSuite.JMH_MAIN), module.folder());
        // the class path may also have the benchmarks of other modules
        Set<String> own = Set.copyOf(new ClassFiles(ownEntries(module)).names());
        BenchmarkSuite suite = BenchmarkSuite.of(
                        new ScenarioPlan("JMH", jmh, List.of(), List.of(), ThreadFilter.standard()).timed(Clock.WORK))
                .inClasses(own);
        List<ScenarioPlan> cases = suite.size() <= BenchmarkSuite.MAX_CASES ? suite.cases() : suite.lastCases();
        List<String> notes = new ArrayList<>(suite.notes());
        if (cases.size() < suite.size()) {
            notes.add(
                    module.label("benchmarks") + " have " + suite.size() + " cases. Only " + cases.size()
                            + " were considered, each with the last values of its parameters. To choose others, list them in postage.yaml.");
        }
        return cases.isEmpty() ? NONE : of(Benchmarks.selection(cases, Expectation.OPEN), false, notes);
    }

    private static ModuleBenchmarks of(ScenarioSelection selection, boolean listed, List<String> notes)
            throws IOException {
        BenchmarkInputs reader = new BenchmarkInputs();
        Map<String, String> inputs = new HashMap<>();
        for (ConfiguredScenario benchmark : selection.scenarios()) {
            inputs.put(benchmark.name(), reader.of(new BenchmarkCase(benchmark.plan())));
        }
        return new ModuleBenchmarks(
                Optional.of(selection), listed, inputs, BenchmarkCode.of(selection.scenarios()), notes);
    }

    List<ConfiguredScenario> cases() {
        return selection.map(ScenarioSelection::scenarios).orElse(List.of());
    }

    /** The cases that may cost something else than at an earlier commit, or that have limits of their own to meet. */
    List<ConfiguredScenario> reachedSince(ModuleBenchmarks earlier) {
        return cases().stream()
                .filter(benchmark -> !benchmark.limits().isEmpty()
                        || !inputs.get(benchmark.name()).equals(earlier.inputs.get(benchmark.name())))
                .toList();
    }
}
