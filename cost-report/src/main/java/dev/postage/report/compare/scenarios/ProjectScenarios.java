package dev.postage.report.compare.scenarios;

import dev.postage.report.compare.sides.BlockedScenarios;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Timing;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.JavaHome;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.timing.TimedProgram;
import dev.postage.report.measure.timing.Timings;
import dev.postage.report.verdict.BlockedTimeCheck;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the scenarios of a project's {@code postage.yaml} files with their cost at an earlier commit. Not thread-safe. */
public final class ProjectScenarios {
    private static final String NOT_IN_TURNS =
            "The commits were timed one after the other, so a change in the machine's load would skew the time ratios.";

    private final String before;
    private final SideMeter meter;
    private final Function<String, List<JavaHome>> jdks;
    private final List<ScopedLimit> limits;
    private final Map<String, BaselineFile> baselines = new LinkedHashMap<>();
    private final Map<String, Map<String, TimedProgram>> timedBefore = new LinkedHashMap<>();
    private final Map<String, BlockedScenarios> blocked = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();

    /**
     * @param before the name of the earlier commit
     * @param jdks gives those of both commits for the name of a module
     * @param limits in addition to those of the scenarios
     */
    public ProjectScenarios(
            String before, SideMeter meter, Function<String, List<JavaHome>> jdks, List<ScopedLimit> limits) {
        this.before = before;
        this.meter = meter;
        this.jdks = jdks;
        this.limits = limits;
    }

    /** Sentences about scenarios that have nothing to be compared with. */
    public List<String> notes() {
        return notes;
    }

    /** Measures the earlier commit. */
    public void measureBase(List<BuiltModule> modules) throws LaunchException, ConfigurationException, InterruptedException {
        for (BuiltModule module : modules) {
            if (existIn(module)) {
                List<Cost> costs = costs(module);
                baselines.put(module.name(), BaselineFile.of(before, costs));
                blocked.put(module.name(), new BlockedScenarios(costs));
            }
        }
    }

    private List<Cost> costs(BuiltModule module) throws LaunchException, ConfigurationException, InterruptedException {
        List<Cost> costs = new ArrayList<>();
        Configuration configuration = configuration(module);
        Report report = report(module, configuration);
        timedBefore.put(module.name(), meter(module.name()).time(configuration, counted(configuration, report)));
        for (ScenarioResult result : report.results()) {
            if (result instanceof Judged judged) {
                costs.add(judged.cost());
            } else {
                notes.add(result.scenario() + " fails with " + before + ": " + ((Failed) result).reason());
            }
        }
        return costs;
    }

    /** Measures the later commit: one report for each module that has scenarios. May switch between the two, and ends with the later one. */
    public Map<String, ReportDocument> compare(Checkout checkout, Commit base, Commit now)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        Map<String, ReportDocument> all = new LinkedHashMap<>();
        for (BuiltModule module : checkout.build(now)) {
            if (existIn(module)) {
                Configuration configuration = configuration(module);
                Report report = blocked.getOrDefault(module.name(), new BlockedScenarios(List.of()))
                        .confirmed(
                                counts(module, configuration),
                                names -> measureAgain(checkout.build(base), module.name(), names),
                                names -> measureAgain(checkout.build(now), module.name(), names));
                if (!report.results().isEmpty()) {
                    all.put(
                            module.label("scenarios"),
                            ReportDocument.of(report).withTimings(timings(module, configuration, report)));
                }
            }
        }
        return all;
    }

    private Report counts(BuiltModule module, Configuration configuration)
            throws LaunchException, InterruptedException {
        List<ScenarioResult> results = new ArrayList<>();
        for (ScenarioResult result : report(module, configuration).results()) {
            results.add(
                    result instanceof Judged judged
                            ? meter(module.name())
                                    .explained(judged(judged.cost(), module, configuration), configuration)
                            : result);
        }
        results.addAll(new Judge(Optional.ofNullable(baselines.get(module.name())), limits).vanishedEndpoints(results));
        configuration
                .scenarios()
                .forEach(scenario -> results.addAll(scenario.planned().unmatchedEndpoints(results)));
        return new Report(results, false);
    }

    private Report measureAgain(List<BuiltModule> modules, String module, Set<String> names)
            throws LaunchException, ConfigurationException, InterruptedException {
        Configuration configuration = configuration(modules.stream()
                .filter(built -> built.name().equals(module))
                .findFirst()
                .orElseThrow());
        return meter(module)
                .measure(
                        configuration,
                        configuration.scenarios().stream()
                                .filter(scenario -> names.contains(scenario.name()))
                                .toList(),
                        LineRun.NEVER);
    }

    private List<Timing> timings(BuiltModule module, Configuration configuration, Report report)
            throws LaunchException, InterruptedException {
        List<ConfiguredScenario> scenarios = counted(configuration, report);
        Map<String, TimedProgram> now = meter(module.name()).time(configuration, scenarios);
        Map<String, TimedProgram> old = timedBefore.getOrDefault(module.name(), Map.of());
        return scenarios.stream()
                .filter(scenario -> now.containsKey(scenario.name()))
                .map(scenario -> Timings.of(
                        scenario.plan(), now.get(scenario.name()), Optional.ofNullable(old.get(scenario.name()))))
                .map(timing -> timing.comparison().isEmpty() ? timing : timing.withNote(NOT_IN_TURNS))
                .toList();
    }

    private static List<ConfiguredScenario> counted(Configuration configuration, Report report) {
        List<String> names = report.judged().stream().map(Judged::scenario).toList();
        return configuration.scenarios().stream()
                .filter(scenario -> names.contains(scenario.name()))
                .toList();
    }

    private Judged judged(Cost cost, BuiltModule module, Configuration configuration) {
        String name = cost.scenario().name();
        Optional<BaselineFile> baseline = Optional.ofNullable(baselines.get(module.name()))
                .filter(file -> file.scenarios().containsKey(name));
        List<Limit> configured = configuration.scenarios().stream()
                .flatMap(scenario -> scenario.planned().limitsOf(cost).stream())
                .toList();
        if (baseline.isEmpty()) {
            notes.add(name + " was not measured with " + before + ": there is nothing to compare it with.");
            return BlockedTimeCheck.judgeCounts(baseline, cost, Limit.withDefaults(configured), limits);
        }
        blocked.get(module.name()).add(cost, configured, limits);
        return BlockedTimeCheck.judgeCounts(baseline, cost, configured, limits);
    }

    /** Benchmarks are left to {@link ProjectBenchmarks}. */
    private Report report(BuiltModule module, Configuration configuration)
            throws LaunchException, InterruptedException {
        List<ConfiguredScenario> scenarios = configuration.scenarios().stream()
                .filter(scenario -> scenario.byDefault() && !BenchmarkCase.isOne(scenario.plan()))
                .map(this::withLimitedMetrics)
                .toList();
        // which scenario will fail is only known when the first commit is gone
        return scenarios.isEmpty()
                ? new Report(List.of(), false)
                : meter(module.name()).measure(configuration, scenarios, LineRun.ALWAYS);
    }

    private SideMeter meter(String module) {
        return meter.onNewest(jdks.apply(module), notes::add);
    }

    /** The meter checks no limits, so it has to be asked for the metrics that they name. */
    private ConfiguredScenario withLimitedMetrics(ConfiguredScenario scenario) {
        Judge judge = new Judge(Optional.empty(), limits);
        ScenarioPlan plan = scenario.planned()
                .plan()
                .withMetrics(
                        scenario.plan().isService()
                                ? judge.requestedMetricsOfService()
                                : judge.requestedMetrics(scenario.name()));
        return new ConfiguredScenario(
                scenario.scenario(), plan, scenario.limits(), scenario.byDefault(), scenario.clock());
    }

    static Configuration configuration(BuiltModule module) throws ConfigurationException {
        String classPath = module.classPath().stream()
                .map(entry -> entry.file().toString())
                .collect(Collectors.joining(File.pathSeparator));
        return Configuration.read(file(module), Optional.of(classPath), module.label("postage.yaml"));
    }

    public static boolean existIn(BuiltModule module) {
        return Files.isRegularFile(file(module));
    }

    private static Path file(BuiltModule module) {
        return module.folder().resolve("postage.yaml");
    }
}
