package dev.postage.report.compare.scenarios;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.code.classpath.ClassFiles;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.methods.ScenarioMethods;
import dev.postage.report.compare.sides.BenchmarkComparison;
import dev.postage.report.compare.sides.Findings;
import dev.postage.report.compare.sides.Side;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.RunBudget;
import dev.postage.report.result.Draft;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares a project's JMH benchmarks with their cost at an earlier commit.
 *
 * @param limits the limits of the command line
 * @param findings receives a report for each module, and notes on benchmarks that were not checked
 */
public record ProjectBenchmarks(
        Checkout checkout,
        Commit base,
        Commit now,
        List<ScopedLimit> limits,
        MethodComparison methods,
        Findings findings) {

    /** Pays for four small cases, which cost about as much as starting a build does. */
    private static final long SMALLEST_BUDGET = 19 * RunBudget.JVM_START;

    /**
     * Tests share a warm JVM, but each run of a benchmark loads its classes and interprets most of its code. Observed in
     * json-schema-validator: the same effort takes about five times as long.
     */
    private static final long SLOWER_THAN_TESTS = 5;

    /**
     * The cases of a module that the change can reach, in the order in which to measure them.
     *
     * @param distance the number of calls from its nearest case to changed code
     */
    private record Candidates(
            BuiltModule module,
            ModuleBenchmarks before,
            ModuleBenchmarks after,
            List<ConfiguredScenario> cases,
            int distance) {}

    /**
     * Measures the cases that the change can reach, and ends with the later commit. If it reaches none and there is
     * nothing else to report, all cases are candidates.
     *
     * @param testEffort the effort of the tests, which the benchmarks may match; empty for no budget
     */
    public void compare(SideMeter meter, OptionalLong testEffort)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        meter.session().step("choosing the benchmarks");
        List<Candidates> modules = candidates();
        long left = Math.max(testEffort.orElse(0) / SLOWER_THAN_TESTS, SMALLEST_BUDGET);
        for (int i = 0; i < modules.size(); i++) {
            Candidates each = modules.get(i);
            long share = left > 0 ? Math.max(1, left / (modules.size() - i)) : 0;
            left -= measure(meter, each, share, required(each, testEffort.isEmpty()));
        }
    }

    private List<Candidates> candidates()
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        Map<String, ModuleBenchmarks> before = find(base);
        Map<String, ModuleBenchmarks> after = find(now);
        boolean all = !limits.isEmpty()
                || (!findings.hasReports()
                        && after.keySet().stream()
                                .allMatch(module -> after.get(module)
                                        .reachedSince(before.getOrDefault(module, ModuleBenchmarks.NONE))
                                        .isEmpty()));
        List<Candidates> modules = new ArrayList<>();
        for (BuiltModule module : checkout.build(now)) {
            ModuleBenchmarks old = before.getOrDefault(module.name(), ModuleBenchmarks.NONE);
            ModuleBenchmarks present = after.get(module.name());
            List<ConfiguredScenario> cases = all ? present.cases() : present.reachedSince(old);
            addNotes(module, present, cases.size());
            if (!cases.isEmpty()) {
                modules.add(ordered(module, old, present, cases));
            }
        }
        modules.sort(Comparator.comparingInt(Candidates::distance));
        return modules;
    }

    private Map<String, ModuleBenchmarks> find(Commit commit)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        Map<String, ModuleBenchmarks> found = new LinkedHashMap<>();
        for (BuiltModule module : checkout.build(commit)) {
            found.put(module.name(), ModuleBenchmarks.of(module));
        }
        return found;
    }

    private void addNotes(BuiltModule module, ModuleBenchmarks benchmarks, int reached) {
        int all = benchmarks.cases().size();
        if (reached > 0 || all == 0) {
            benchmarks.notes().forEach(findings::warn);
        }
        if (reached < all) {
            findings.explain(module.label("benchmarks") + ": skipped " + (all - reached) + " of " + all
                    + ", which the change cannot reach.");
        }
    }

    private Candidates ordered(
            BuiltModule module, ModuleBenchmarks before, ModuleBenchmarks after, List<ConfiguredScenario> cases) {
        List<Path> own = module.classPaths().benchmarks().stream()
                .filter(entry -> entry.startsWith(checkout.root()))
                .toList();
        CallDistances distances = new CallDistances(
                new ClassFiles(own).all(),
                methods.edits().changes().stream().map(CodeChange::key).toList());
        List<ConfiguredScenario> ordered = BenchmarkOrder.of(cases, distances::from);
        int nearest = distances
                .from(ordered.getFirst().plan().rules().inside().getFirst())
                .orElse(Integer.MAX_VALUE);
        return new Candidates(module, before, after, ordered, nearest);
    }

    /**
     * The cases that must be measured. The user has asked for the cases that {@code postage.yaml} lists, and for those
     * that a limit applies to.
     */
    private Set<String> required(Candidates module, boolean all) {
        return module.cases().stream()
                .map(ConfiguredScenario::name)
                .filter(name -> all
                        || module.after().listed()
                        || limits.stream().anyMatch(limit -> !limit.fitsNone(List.of(name))))
                .collect(Collectors.toSet());
    }

    /** Returns the effort that it has spent. */
    private long measure(SideMeter meter, Candidates module, long allowance, Set<String> required)
            throws LaunchException, IOException, InterruptedException {
        String label = findings.unusedLabel(module.module().label("benchmarks"), "JMH");
        BenchmarkBudget budget = new BenchmarkBudget(allowance, required, verdicts -> findings.add(label, verdicts));
        Configuration configuration = module.after().selection().orElseThrow().configuration();
        Side old = new Side(base.name(), configuration, module.before().cases(), () -> checkout.build(base));
        Side present = new Side(now.name(), configuration, module.cases(), () -> checkout.build(now));
        SideMeter onJdk = meter.onNewest(checkout.jdks(module.module().name()), findings::warn);
        Set<String> edited = module.after().code().editedSince(module.before().code());
        List<ScenarioResult> results = new BenchmarkComparison(onJdk, old, present, findings::warn)
                .results(limits, List.of(), Optional.of(new ScenarioMethods(methods, edited)), budget);
        if (!results.isEmpty()) {
            findings.put(label, Draft.of(new Report(results, false)));
        }
        // the others were only candidates because there was nothing else to report
        List<String> reached = module.after().reachedSince(module.before()).stream()
                .map(ConfiguredScenario::name)
                .toList();
        findings.addOverBudget(
                budget.refused().stream().filter(reached::contains).toList());
        return budget.spent();
    }
}
