package dev.postage.report.check;

import dev.postage.report.baseline.BaselineFile;
import dev.postage.report.baseline.Baselines;
import dev.postage.report.baseline.Recorded;
import dev.postage.report.check.accept.AcceptFiles;
import dev.postage.report.console.Console;
import dev.postage.report.console.ResultWriter;
import dev.postage.report.cost.Cost;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import dev.postage.report.runs.Glob;
import dev.postage.report.runs.UncountedReach;
import dev.postage.report.verdict.BaselineUpdate;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import dev.postage.report.verdict.Verdict;
import dev.postage.report.verdict.Verdict.Obstacle;
import dev.postage.report.verdict.overall.ExitPolicy;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Writes the report of a measurement, and saves its costs as a baseline if the user asked for that.
 *
 * @param baseline the name to save the costs under
 * @param renews whether to show how the costs differ from those that they replace
 * @param needsLimits whether a scenario without a limit or a baseline keeps the result from passing
 * @param strict whether a saved baseline gets the strict default limits; empty to keep each scenario's choice
 * @param noAdvice the lines and methods whose waste is left out
 */
public record CheckWriter(
        ResultWriter writer,
        Baselines baselines,
        Optional<String> baseline,
        boolean renews,
        boolean needsLimits,
        Optional<Boolean> strict,
        List<Glob> noAdvice) {

    /**
     * Fails early, before anything is measured.
     *
     * @throws IOException if one of the files could not be written
     */
    public void requireWritable() throws IOException {
        if (baseline.isPresent()) {
            baselines.requireWritable(baseline.get());
            var _ = AcceptFiles.of(baselines, baseline.get()).addedTo(baselines.read(baseline.get()));
        }
        writer.requireWritable();
    }

    /** The entry that saving a scenario will replace. */
    Optional<Recorded> replaced(String scenario) throws IOException {
        return baseline.isPresent()
                ? baselines.read(baseline.get()).scenario(scenario).entry()
                : Optional.empty();
    }

    /**
     * Prints the report and writes the files, the job summary and the baseline.
     *
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public WrittenReport write(Report report) throws IOException {
        return write(report, List.of(), Set.of());
    }

    /**
     * Writes a report with timings, which are not saved in the baseline.
     *
     * @param benchmarks the scenarios that the baseline can do without if they cannot be counted
     * @throws IOException if a file cannot be written; its old content is then unchanged
     */
    public WrittenReport write(Report report, List<Timing> timings, Set<String> benchmarks) throws IOException {
        Draft draft = Draft.of(silenced(report)).withTimings(timings);
        Result document = baseline.isPresent() ? draft.finish() : draft.finishCheck(demands());

        writer.print(document, false);
        PrintStream table = writer.terminal();
        if (renews) {
            String name = baseline.orElseThrow();
            BaselineFile before = baselines.read(name);
            List<BaselineUpdate> renewed = report.judged().stream()
                    .map(judged -> BaselineUpdate.of(before, judged.cost()))
                    .toList();
            table.print(TerminalReport.renewal(name, renewed, writer.console().coloured(table)));
        }
        table.flush();
        writer.writeFiles(document);
        if (baseline.isPresent()) {
            save(report, baseline.get(), benchmarks);
        }
        return new WrittenReport(report, document);
    }

    /** The result of a check that saves nothing. */
    Result checked(Report report) {
        return Draft.of(silenced(report)).finishCheck(demands());
    }

    private ExitPolicy.Demands demands() {
        return new ExitPolicy.Demands(/* allChanges= */ false, needsLimits);
    }

    private Report silenced(Report report) {
        List<ScenarioResult> results = new ArrayList<>(report.results());
        results.replaceAll(result -> result instanceof Judged judged
                ? judged.withLines(judged.cost().lines().withoutWasteAt(noAdvice))
                : result);
        return new Report(results, report.ratchet());
    }

    /**
     * Saves the costs, unless they cannot serve as a baseline.
     *
     * @param benchmarks the scenarios that the baseline can do without if they cannot be counted
     * @throws IOException if the file cannot be written
     */
    public void save(Report report, String name, Set<String> benchmarks) throws IOException {
        Console console = writer.console();
        List<Cost> costs = report.judged().stream()
                .filter(CheckWriter::canBeBaseline)
                .map(Judged::cost)
                .toList();
        List<String> missing = report.results().stream()
                .filter(result -> !(result instanceof Judged judged && canBeBaseline(judged)))
                .map(ScenarioResult::scenario)
                .toList();
        if (costs.isEmpty() || !benchmarks.containsAll(missing)) {
            console.note("baseline '" + name
                    + "' was not saved, because a scenario failed, is not exact or was only partly counted: see above");
            return;
        }
        BaselineFile earlier = baselines.read(name);
        AcceptFiles accepted = AcceptFiles.of(baselines, name);
        List<String> unaccepted = UnacceptedGrowth.of(report.judged(), accepted.addedTo(earlier));
        BaselineFile measured = BaselineFile.of(name, costs);
        BaselineFile saved = strict.map(isStrict -> isStrict ? measured.strict() : measured)
                .orElseGet(() -> measured.asStrictAs(earlier))
                .keeping(earlier);
        Path file = baselines.write(saved);
        int folded = accepted.remove(scenario ->
                measured.scenarios().containsKey(scenario) || !saved.scenarios().containsKey(scenario));
        console.err()
                .println("Saved baseline '" + name + "' in "
                        + console.directory().relativize(file.toAbsolutePath()));
        if (folded > 0) {
            console.err()
                    .println("Removed " + PlainText.counted(folded, "file")
                            + " of accepted costs, which the baseline now includes.");
        }
        if (!unaccepted.isEmpty()) {
            console.err().println("The new costs would have broken these limits:");
            unaccepted.forEach(line -> console.err().println("  " + line));
        }
        List<String> tighter = TighterLimits.of(report.judged(), earlier);
        if (!tighter.isEmpty()) {
            console.err().println("To keep the gain, tighten these limits:");
            tighter.forEach(line -> console.err().println("  " + line));
        }
        for (String benchmark : missing) {
            console.note(benchmark + " was not saved"
                    + (earlier.scenarios().containsKey(benchmark) ? ", and keeps its earlier entry" : "")
                    + ": see above");
        }
    }

    /** Whether the cost can serve as a baseline: it is reproducible and complete. */
    private static boolean canBeBaseline(Judged judged) {
        boolean usable = switch (judged.verdict()) {
            case Verdict.Pass _, Verdict.Improved _, Verdict.Breach _, Verdict.NoBaseline _, Verdict.Undecided _ ->
                true;
            case Verdict.NotExact _ -> false;
            case Verdict.NotComparable(List<Obstacle> obstacles) ->
                obstacles.stream().noneMatch(CheckWriter::preventsSaving);
        };
        return usable && UncountedReach.inSteadyCost(judged.cost().runs()).isEmpty();
    }

    /** Whether the obstacle means that only part of the work was counted. */
    private static boolean preventsSaving(Obstacle obstacle) {
        return switch (obstacle) {
            case Obstacle.FailedClasses _,
                    Obstacle.OtherFingerprint _,
                    Obstacle.OtherUnit _,
                    Obstacle.OtherMessages _ -> false;
            // saving is how the user accepts further excluded classes, and renews a baseline
            case Obstacle.LowerCoverage _,
                    Obstacle.OutdatedBaseline _,
                    Obstacle.OtherInput _,
                    Obstacle.SkippedMethods _ -> false;
            case Obstacle.OtherThreads _,
                    Obstacle.LaterWork _,
                    Obstacle.UnmeasuredMetric _,
                    Obstacle.StoredState _,
                    Obstacle.StaleClasses _ -> true;
        };
    }
}
