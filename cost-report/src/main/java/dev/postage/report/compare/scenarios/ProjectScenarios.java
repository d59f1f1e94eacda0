package dev.postage.report.compare.scenarios;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.methods.ScenarioMethods;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.sides.Rounds;
import dev.postage.report.compare.sides.Side;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.sides.TwoSides;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.cost.Cost;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.LineRun;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.timing.TimedProgram;
import dev.postage.report.measure.timing.Timings;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Timing;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Judged;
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
import java.util.stream.Collectors;

/**
 * Compares the scenarios of a project's {@code postage.yaml} files with their cost at an earlier commit.
 *
 * @param limits the limits of the command line
 * @param findings receives a report for each module, and notes on scenarios that have nothing to be compared with
 */
public record ProjectScenarios(
        Checkout checkout,
        Commit base,
        Commit now,
        List<ScopedLimit> limits,
        MethodComparison methods,
        Findings findings) {
    private static final String NOT_IN_TURNS =
            "The commits were timed one after the other, so a change in the machine's load would skew the time ratios.";

    /** Measures each module that has scenarios, and ends with the later commit. */
    public void compare(SideMeter meter)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        Map<String, Side> earlier = find(base);
        Map<String, Side> later = find(now);
        for (BuiltModule module : checkout.build(now)) {
            Side after = later.get(module.name());
            if (after != null && !after.cases().isEmpty()) {
                Side before = earlier.getOrDefault(module.name(), after.where(_ -> false));
                SideMeter onJdk = meter.onNewest(checkout.jdks(module.name()), findings::warn);
                String label = findings.unusedLabel(module.label("scenarios"), "postage.yaml");
                Rounds rounds = Rounds.single(verdicts -> findings.add(label, verdicts));
                findings.put(label, compare(onJdk, before, after, rounds));
            }
        }
    }

    private Draft compare(SideMeter meter, Side before, Side after, Rounds rounds)
            throws LaunchException, IOException, InterruptedException {
        TwoSides sides = new TwoSides(meter, ProjectScenarios::series, before, after, limits);
        TwoSides.Reports reports =
                sides.tabulate(sides.compare(List.of(), rounds), new ScenarioMethods(methods, Set.of()));
        for (ScenarioResult result : reports.before().results()) {
            if (result instanceof Failed failed) {
                findings.warn(failed.scenario() + " fails with " + base.name() + ": " + failed.reason());
            }
        }
        for (Judged judged : reports.after().judged()) {
            if (judged.baseline().isEmpty()) {
                findings.warn(judged.scenario() + " was not measured with " + base.name()
                        + ": there is nothing to compare it with.");
            }
        }
        List<Cost> old = costs(reports.before());
        List<ScenarioResult> results = new ArrayList<>(reports.after().results());
        results.addAll(new Judge(Optional.of(BaselineFile.of(base.name(), old)), limits).vanishedEndpoints(results));
        after.cases().forEach(scenario -> results.addAll(scenario.planned().unmatchedEndpoints(results)));
        List<Timing> timings = timings(meter, before.producing(old), after.producing(costs(reports.after())));
        checkout.build(now);
        return Draft.of(new Report(results, false)).withTimings(timings);
    }

    /** Finds the scenarios of each module. Benchmarks are left to {@link ProjectBenchmarks}. */
    private Map<String, Side> find(Commit commit)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        Map<String, Side> sides = new LinkedHashMap<>();
        for (BuiltModule module : checkout.build(commit)) {
            if (existIn(module)) {
                Configuration file = configuration(module);
                Side all = new Side(commit.name(), file, file.scenarios(), () -> checkout.build(commit));
                sides.put(module.name(), all.where(each -> each.byDefault() && !BenchmarkCase.isOne(each.plan())));
            }
        }
        return sides;
    }

    private static RunSeries series(Side side) {
        return new RunSeries(Requests.deliveries(side.configuration().defaults().messages()), false, 1)
                .withLines(LineRun.ALWAYS);
    }

    private static List<Cost> costs(Report report) {
        return report.judged().stream().map(Judged::cost).toList();
    }

    private static List<Timing> timings(SideMeter meter, Side before, Side after)
            throws LaunchException, IOException, InterruptedException {
        Map<String, TimedProgram> old = meter.time(before);
        Map<String, TimedProgram> later = meter.time(after);
        return after.cases().stream()
                .filter(each -> later.containsKey(each.name()))
                .map(each -> Timings.of(each.plan(), later.get(each.name()), Optional.ofNullable(old.get(each.name()))))
                .map(timing -> timing.comparison().isEmpty() ? timing : timing.withNote(NOT_IN_TURNS))
                .toList();
    }

    static Configuration configuration(BuiltModule module) throws ConfigurationException {
        String classPath = module.classPaths().tests().stream()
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
