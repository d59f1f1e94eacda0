package dev.postage.report.compare.scenarios;

import dev.postage.report.compare.builds.BuiltModule;
import dev.postage.report.compare.builds.Checkout;
import dev.postage.report.compare.git.Commit;
import dev.postage.report.compare.methods.MethodComparison;
import dev.postage.report.compare.methods.ScenarioMethods;
import dev.postage.report.compare.sides.BenchmarkComparison;
import dev.postage.report.compare.sides.Side;
import dev.postage.report.compare.sides.SideMeter;
import dev.postage.report.config.Configuration;
import dev.postage.report.config.ConfigurationException;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares a project's JMH benchmarks with their cost at an earlier commit.
 *
 * @param limits the limits of the command line
 * @param notes receives sentences about benchmarks that were not checked, or not run as they ask to be
 */
public record ProjectBenchmarks(
        Checkout checkout,
        Commit base,
        Commit now,
        List<ScopedLimit> limits,
        MethodComparison methods,
        List<String> notes) {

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
        Configuration configuration = after.selection().orElseThrow().configuration();
        Side old = new Side(base.name(), configuration, before.cases(), () -> checkout.build(base));
        Side present = new Side(now.name(), configuration, cases, () -> checkout.build(now));
        return new BenchmarkComparison(meter.onNewest(checkout.jdks(module.name()), notes::add), old, present, notes)
                .results(
                        limits,
                        List.of(),
                        Optional.of(new ScenarioMethods(methods, after.code().editedSince(before.code()))));
    }
}
