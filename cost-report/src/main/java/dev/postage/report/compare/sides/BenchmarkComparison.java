package dev.postage.report.compare.sides;

import dev.postage.report.compare.methods.ScenarioMethods;
import dev.postage.report.config.ConfiguredScenario;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.RunSeries;
import dev.postage.report.measure.Spinning;
import dev.postage.report.verdict.BenchmarkOutcome;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.ScopedLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Compares benchmarks. There can be many, so each gets one JVM per side if its cost is steady.
 *
 * @param notes receives a sentence for each case that was not checked
 */
public record BenchmarkComparison(SideMeter meter, Side before, Side after, Consumer<String> notes) {
    private static final int MAX_NAMED = 3;

    /**
     * Measures both sides, and ends with the later one. A case that is broken or spins on both sides only gets a note.
     *
     * @param packages the packages whose lines are charged; empty for the program's own
     * @param table receives the costs of changed methods, if the sides are commits
     */
    public List<ScenarioResult> results(
            List<ScopedLimit> limits, List<String> packages, Optional<ScenarioMethods> table, Rounds rounds)
            throws LaunchException, IOException, InterruptedException {
        Side countable = after.where(benchmark -> !isGroup(benchmark));
        noteGroups();
        List<String> names = countable.selection().names();
        Side shared = before.where(old -> names.contains(old.name()));
        ScenarioPlan any = after.cases().getFirst().plan();
        RunSeries series = SideMeter.quickestSeries(any, meter.messages().deliveries());
        TwoSides sides = new TwoSides(meter, _ -> series, shared, countable, limits);
        TwoSides.Reports reports = sides.compare(packages, rounds);
        if (table.isPresent()) {
            reports = sides.tabulate(reports, table.get());
        }
        Map<String, ScenarioResult> earlier = new HashMap<>();
        reports.before().results().forEach(result -> earlier.put(result.scenario(), result));
        List<ScenarioResult> results = new ArrayList<>();
        for (ScenarioResult result : reports.after().results()) {
            Optional<ScenarioResult> old = Optional.ofNullable(earlier.get(result.scenario()));
            BenchmarkOutcome outcome = BenchmarkOutcome.of(old, result);
            note(outcome, old).ifPresent(note -> notes.accept(result.scenario() + note));
            if (outcome.counts()) {
                results.add(result);
            }
        }
        return results;
    }

    private static boolean isGroup(ConfiguredScenario benchmark) {
        return BenchmarkCase.obstacle(benchmark.plan()).isPresent();
    }

    private void noteGroups() {
        List<String> groups = after.cases().stream()
                .filter(BenchmarkComparison::isGroup)
                .map(benchmark -> benchmark.name().replaceFirst("\\[.*", ""))
                .distinct()
                .toList();
        if (!groups.isEmpty()) {
            notes.accept("NOT CHECKED, because a @Group of threads cannot be counted: "
                    + PlainText.abridged(groups, "; ", MAX_NAMED, "benchmark") + ".");
        }
    }

    /** What follows the benchmark's name. */
    private Optional<String> note(BenchmarkOutcome outcome, Optional<ScenarioResult> old) {
        String base = before.name();
        return switch (outcome) {
            case COMPARED -> Optional.empty();
            case NEW -> Optional.of(" was not measured with " + base + ": there is nothing to compare it with.");
            case SPINS -> Optional.of(" was not checked: " + Spinning.REASON + ".");
            case SPUN_AT_BASE -> Optional.of(" was not checked: with " + base + " " + Spinning.REASON + ".");
            case REPAIRED, STILL_FAILS ->
                old.map(Failed.class::cast)
                        .map(failed -> " was not checked, because it fails with " + base + ": " + failed.reason());
            case POSSIBLY_WRONG_JVM ->
                Optional.of(" also fails with " + base + ", possibly because of how Postage runs it."
                        + " Choose its JDK with --java, set -Xss or -Xmx in its @Fork,"
                        + " or list only the other benchmarks in postage.yaml.");
        };
    }
}
