package dev.postage.report.profile;

import dev.postage.report.baseline.CallTreeFile;
import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.baseline.StoredTree;
import dev.postage.report.config.selection.Requests;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.console.Console;
import dev.postage.report.console.ConsoleProgress;
import dev.postage.report.console.Session;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.flame.OwnFrames;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.launch.BenchmarkCase;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.launch.ScenarioPlan;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.TreeShape;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Measures the call tree of a scenario or program.
 *
 * <p>The paths add up to the total that {@code check} reports. With fewer than 127 messages they may differ by a few
 * instructions, because the JDK compiles a method handle after that many calls.
 *
 * @param sideBySide whether the runs of N and 2N are made at the same time
 * @param wholeCost whether a scenario with sizes is drawn with its constant and linear parts
 * @param kind the only kind of message to draw; empty for all
 */
public record CallTreeRun(
        Session session,
        GraphSubject subject,
        TreeShape shape,
        boolean sideBySide,
        boolean wholeCost,
        Optional<String> kind) {

    /**
     * Measures and draws the tree.
     *
     * @param messages N, if the user gave it
     * @param baseline the baseline to compare it with
     * @param saveAs the baseline to save it as
     * @throws UsageException if the estimate of time is asked of a whole run
     * @throws LaunchException if a run fails
     * @throws IOException if a file cannot be read or written, if the baseline is not comparable, or if the metric
     *     could not be counted or is zero everywhere
     */
    public void draw(CallTreeGraph graph, Optional<Long> messages, Optional<String> baseline, Optional<String> saveAs)
            throws LaunchException, IOException, InterruptedException {
        if (shape.wholeRun() && graph.metric().type().isTime()) {
            throw new UsageException(
                    "time is only estimated per message: leave out --whole-run, or draw another metric");
        }
        if (shape.wholeRun() && subject.plan().isService()) {
            throw new UsageException("a service only has call paths for its requests: leave out --whole-run");
        }
        if (kind.isPresent()
                && (shape.wholeRun() || subject.plan().isService() || baseline.isPresent() || saveAs.isPresent())) {
            throw new UsageException("--only cannot be combined with --whole-run, a service or a baseline."
                    + " To compare one kind, write two .tree files and use --diff");
        }
        Optional<Long> count = messages.map(this::checked);
        Optional<StoredTree> saved = baseline.isPresent() ? Optional.of(read(baseline.get())) : Optional.empty();
        if (saved.isPresent()) {
            graph.requireMetric(saved.get(), "baseline '" + baseline.orElseThrow() + "'");
        }
        if (saveAs.isPresent()) {
            CallTreeFile.requireWritable(file(saveAs.get()));
        }
        ConsoleProgress progress = session.progress();
        // saved trees and whole runs are compared count by count, so they must not hold an estimate
        boolean whole = wholeCost
                || shape.wholeRun()
                || saved.isPresent()
                || saveAs.isPresent()
                || graph.output().format().isEmpty();
        RecordedTree tree =
                measure(count, saved, graph.metric(), whole, progress).withPackages(subject.packages());
        graph.requireCounted(tree);
        Optional<FlameOutput.Named> earlier = saved.isPresent()
                ? Optional.of(graph.asBaseline(baseline.orElseThrow(), saved.get(), tree))
                : Optional.empty();
        if (saveAs.isEmpty()) {
            // a baseline of zero is worth saving, because the metric may appear later
            graph.requireSomething(tree, earlier);
        }
        graph.draw(
                tree,
                earlier,
                subject.owners(),
                OwnFrames.ofProgram(tree.packages(), tree.tree()),
                progress.notes().stream().distinct().toList());
        if (saveAs.isPresent()) {
            save(tree, saveAs.get());
        }
    }

    /** Validates the number of messages. A difference needs two messages, a whole run only one. */
    private long checked(long messages) {
        return shape.wholeRun() && messages == 1 ? 1 : Requests.checked(messages);
    }

    private RecordedTree measure(
            Optional<Long> given, Optional<StoredTree> saved, MetricId metric, boolean whole, ConsoleProgress progress)
            throws LaunchException, InterruptedException {
        Engine engine = subject.engine(session);
        ScenarioPlan plan = session.timed(subject.plan()).withMetrics(MetricId.requested(List.of(metric)));
        try (progress) {
            ScenarioPlan asSaved = saved.map(tree ->
                            BenchmarkCase.following(plan, tree.recorded().messages()))
                    .orElse(plan);
            saved.ifPresent(tree -> subject.messages().follow(tree.recorded().messages()));
            long messages =
                    given.isPresent() ? given.get() : checked(subject.messages().choose(engine, asSaved, progress));
            if (kind.isPresent()) {
                return engine.treeOfKind(plan, messages, kind.get(), shape, progress);
            }
            SizedTrees.Meter meter = each -> sideBySide
                    ? engine.treeSideBySide(each, messages, shape, progress)
                    : engine.tree(each, messages, shape, progress);
            if (whole || !plan.sizes().areSeveral()) {
                SizedTrees.notes(plan, false).forEach(progress::note);
                return meter.tree(plan);
            }
            return superlinearOrWhole(SizedTrees.of(plan, meter), metric, progress);
        }
    }

    private RecordedTree superlinearOrWhole(SizedTrees trees, MetricId metric, ConsoleProgress progress) {
        RecordedTree part = trees.superlinear();
        boolean found = metric.of(part.tree().total()) > 0;
        if (!found) {
            progress.note("No call path was found to grow faster than linearly in " + MetricWords.name(metric) + ".");
        }
        SizedTrees.notes(subject.plan(), found).forEach(progress::note);
        return found ? part : trees.whole();
    }

    private StoredTree read(String baseline) throws IOException {
        Path file = file(baseline);
        String scenario = subject.plan().name();
        return subject.baselines()
                .storedTree(baseline, scenario)
                .orElseThrow(() -> new IOException("the baseline '" + baseline + "' has no call paths for '" + scenario
                        + "' in " + file + "." + Requests.baselineHint(subject.baselines(), baseline)
                        + " Run this command on the earlier code with --save-baseline " + baseline));
    }

    private void save(RecordedTree tree, String baseline) throws IOException {
        Path file = file(baseline).toAbsolutePath();
        Files.createDirectories(file.getParent());
        CallTreeFile.save(tree, file);
        Console console = session.console();
        console.err()
                .println("Saved baseline '" + baseline + "' in "
                        + console.directory().relativize(file));
    }

    private Path file(String baseline) {
        return subject.baselines()
                .treeFile(Requests.baselineName(baseline), subject.plan().name());
    }
}
