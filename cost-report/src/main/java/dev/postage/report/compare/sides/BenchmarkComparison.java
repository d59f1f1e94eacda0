package dev.postage.report.compare.sides;

import dev.postage.report.compare.methods.ScenarioMethods;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.Spinning;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Compares benchmarks. There can be many, so each gets one JVM per side if its cost is steady.
 *
 * @param notes receives a sentence for each case that was not checked
 */
public record BenchmarkComparison(SideMeter meter, Side before, Side after, List<String> notes) {
    /** Postage's choice of JVM may cause these failures, so failing on both sides does not excuse them. */
    private static final Pattern WRONG_JVM =
            Pattern.compile("(UnsupportedClassVersion|StackOverflow|OutOfMemory)Error|but counted");

    /**
     * Measures both sides, and ends with the later one. A case that is broken or spins on both sides only gets a note.
     *
     * @param packages the packages whose lines are charged; empty for the program's own
     * @param table receives the costs of changed methods, if the sides are commits
     */
    public List<ScenarioResult> results(
            List<ScopedLimit> limits, List<String> packages, Optional<ScenarioMethods> table, Rounds rounds)
            throws LaunchException, IOException, InterruptedException {
        Side countable = after.where(this::isCountable);
        List<String> names = countable.selection().names();
        Side shared = before.where(old -> names.contains(old.name()));
        ScenarioPlan any = after.cases().get(0).plan();
        RunSeries series = SideMeter.quickestSeries(any, meter.messages().deliveries());
        TwoSides sides = new TwoSides(meter, side -> series, shared, countable, limits);
        TwoSides.Reports reports = sides.compare(packages, rounds);
        if (table.isPresent()) {
            reports = sides.tabulate(reports, table.get());
        }
        Map<String, ScenarioResult> earlier = new HashMap<>();
        reports.before().results().forEach(result -> earlier.put(result.scenario(), result));
        return reports.after().results().stream()
                .filter(result -> isReported(result, earlier))
                .toList();
    }

    private boolean isCountable(ConfiguredScenario benchmark) {
        boolean isGroup = BenchmarkCase.obstacle(benchmark.plan()).isPresent();
        if (isGroup) {
            notes.add(benchmark.name() + " was not checked: a @Group of threads cannot be counted.");
        }
        return !isGroup;
    }

    private boolean isReported(ScenarioResult result, Map<String, ScenarioResult> earlier) {
        String name = result.scenario();
        boolean spun = Spinning.isReasonFor(earlier.get(name));
        if (Spinning.isReasonFor(result) && (spun || !earlier.containsKey(name))) {
            notes.add(name + " was not checked: it spins while it waits for another thread.");
            return false;
        }
        if (spun) {
            notes.add(
                    name + " was not checked: with " + before.name() + " it spins while it waits for another thread.");
            return true;
        }
        if (earlier.get(name) instanceof Failed old) {
            if (result instanceof Failed failed
                    && WRONG_JVM.matcher(failed.reason()).find()) {
                notes.add(name + " also fails with " + before.name() + ", possibly because of how Postage runs it."
                        + " Choose its JDK with --java, set -Xss or -Xmx in its @Fork,"
                        + " or list only the other benchmarks in postage.yaml.");
                return true;
            }
            notes.add(name + " was not checked, because it fails with " + before.name() + ": " + old.reason());
            return result instanceof Judged;
        }
        if (!earlier.containsKey(name)) {
            notes.add(name + " was not measured with " + before.name() + ": there is nothing to compare it with.");
        }
        return true;
    }
}
