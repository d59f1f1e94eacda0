package dev.postage.report.compare.scenarios;

import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.compare.sides.BenchmarkComparison;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Compares a project's JMH benchmarks with their cost at an earlier commit. For one use on one thread. */
public final class ProjectBenchmarks {
    private final Checkout checkout;
    private final Commit base;
    private final Commit now;
    private final List<ScopedLimit> limits;
    private final List<String> notes = new ArrayList<>();

    /** @param limits in addition to those of the configured cases */
    public ProjectBenchmarks(Checkout checkout, Commit base, Commit now, List<ScopedLimit> limits) {
        this.checkout = checkout;
        this.base = base;
        this.now = now;
        this.limits = limits;
    }

    /** Sentences about benchmarks that were not checked, or not run as they ask to be. */
    public List<String> notes() {
        return notes;
    }

    /**
     * Measures the cases that the change can reach, and ends with the later commit: one report for each module that has any.
     *
     * @param hasOtherResults if not, a change that reaches no case gets a report on all of them
     */
    public Map<String, ReportDocument> compare(SideMeter meter, boolean hasOtherResults)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        Map<String, ModuleBenchmarks> before = find(base);
        Map<String, ModuleBenchmarks> after = find(now);
        boolean all = !limits.isEmpty()
                || (!hasOtherResults
                        && after.keySet().stream()
                                .allMatch(module -> after.get(module)
                                        .reachedSince(earlier(before, module))
                                        .isEmpty()));
        Map<String, ReportDocument> reports = new LinkedHashMap<>();
        for (BuiltModule module : checkout.build(now)) {
            String label = module.label("benchmarks");
            List<ScenarioResult> results = results(meter, module, earlier(before, label), after.get(label), all);
            if (!results.isEmpty()) {
                reports.put(label, ReportDocument.of(new Report(results, false)));
            }
        }
        return reports;
    }

    private Map<String, ModuleBenchmarks> find(Commit commit)
            throws LaunchException, ConfigurationException, IOException, InterruptedException {
        Map<String, ModuleBenchmarks> found = new LinkedHashMap<>();
        for (BuiltModule module : checkout.build(commit)) {
            found.put(module.label("benchmarks"), ModuleBenchmarks.of(module));
        }
        return found;
    }

    private static ModuleBenchmarks earlier(Map<String, ModuleBenchmarks> before, String module) {
        return before.getOrDefault(module, ModuleBenchmarks.NONE);
    }

    private List<ScenarioResult> results(
            SideMeter meter, BuiltModule module, ModuleBenchmarks before, ModuleBenchmarks after, boolean all)
            throws LaunchException, IOException, InterruptedException {
        List<ConfiguredScenario> cases = all ? after.cases() : after.reachedSince(before);
        if (!cases.isEmpty() || after.cases().isEmpty()) {
            notes.addAll(after.notes());
        }
        if (cases.size() < after.cases().size()) {
            notes.add(module.label("benchmarks") + ": skipped " + (after.cases().size() - cases.size()) + " of "
                    + after.cases().size() + ", which the change cannot reach.");
        }
        if (cases.isEmpty()) {
            return List.of();
        }
        BenchmarkComparison comparison = new BenchmarkComparison(
                meter.onNewest(checkout.jdks(module.name()), notes::add),
                after.selection().orElseThrow().configuration(),
                new BenchmarkComparison.Side(base.name(), before.cases(), () -> checkout.build(base)),
                new BenchmarkComparison.Side(now.name(), cases, () -> checkout.build(now)),
                limits);
        List<ScenarioResult> results = comparison.results(List.of());
        notes.addAll(comparison.notes());
        return results;
    }
}
