package dev.postage.report.upgrade;

import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.console.ConsoleProgress;
import dev.postage.report.console.Invocation;
import dev.postage.report.console.Session;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.MessageCount;
import dev.postage.report.measure.TreeShape;
import dev.postage.report.profile.FlameOutput;
import dev.postage.report.profile.SizedTrees;
import dev.postage.report.upgrade.releases.MeasuredRelease;
import dev.postage.report.upgrade.releases.ReleaseComparison;
import dev.postage.report.upgrade.releases.ReleaseMeasurements;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Draws the change between two releases as a flame graph.
 *
 * @param messages the sizes of the program's runs
 */
record ReleaseFlame(Session session, MessageCount messages) {
    /** Measures both call trees, and writes the graph of one metric. */
    void draw(ReleaseMeasurements releases, ReleaseComparison comparison, MetricId metric, Path file)
            throws LaunchException, IOException, InterruptedException {
        FlameOutput output = FlameOutput.of(session.console().directory().resolve(file));
        boolean superlinear = comparison.draft().measured().stream()
                .flatMap(measured -> measured.scaling().stream())
                .anyMatch(details -> details.changedBeyondLinear(metric));
        FlameOutput.Named before =
                new FlameOutput.Named(comparison.before().version(), tree(releases, comparison.before(), superlinear));
        output.write(
                        tree(releases, comparison.after(), superlinear),
                        metric,
                        Optional.of(before),
                        // the library is the subject here, so its frames stay unfolded
                        UnaryOperator.identity(),
                        SizedTrees.notes(comparison.after().plan(), superlinear))
                .ifPresent(session.console()::note);
        session.console().err().println("Wrote " + file);
    }

    private RecordedTree tree(ReleaseMeasurements releases, MeasuredRelease release, boolean superlinear)
            throws LaunchException, InterruptedException {
        List<Long> at = messages.deliveries();
        session.step("measuring the call tree of " + release.version());
        releases.prepare(release.version());
        try (Engine engine = session.engine();
                ConsoleProgress progress = session.progress()) {
            SizedTrees.Meter meter =
                    plan -> engine.tree(plan, at.get(at.size() - 2), new TreeShape(false, false, false), progress);
            return superlinear ? SizedTrees.of(release.plan(), meter).superlinear() : meter.tree(release.plan());
        }
    }

    /** The command that also draws the graph, which needs runs of N and 2N messages. */
    Invocation addedTo(Invocation command) {
        List<Long> at = messages.deliveries();
        long smaller = Math.max(2, at.get(at.size() - 2));
        boolean doubles = at.getLast() == 2 * at.get(at.size() - 2);
        return (doubles ? command : command.with("--at", "1," + smaller + "," + 2 * smaller))
                .replacing("--timed")
                .with("--flame", "upgrade-flame.html");
    }
}
