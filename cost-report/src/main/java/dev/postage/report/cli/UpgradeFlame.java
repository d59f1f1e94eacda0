package dev.postage.report.cli;

import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.console.Console;
import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.Cleanup;
import dev.postage.report.launch.LaunchException;
import dev.postage.report.measure.Engine;
import dev.postage.report.measure.TreeShape;
import dev.postage.report.output.FlameOutput;
import dev.postage.report.upgrade.MeasuredRelease;
import dev.postage.report.upgrade.ReleaseComparison;
import dev.postage.report.upgrade.ReleaseMeasurements;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Draws what has changed from one release to another. */
record UpgradeFlame(ReleaseMeasurements releases, JvmOptions jvm, Console console, Cleanup cleanup, CommandLine line) {

    /** @param messages the costs are for */
    void draw(ReleaseComparison comparison, Path file, MetricId metric, long messages)
            throws LaunchException, IOException, InterruptedException {
        FlameOutput output = FlameOutput.of(console.directory().resolve(file));
        RecordedTree before = tree(comparison.before(), messages);
        RecordedTree after = tree(comparison.after(), messages);
        output.write(
                after,
                metric,
                Optional.of(new FlameOutput.Named(comparison.before().version(), before)),
                Optional.empty(),
                List.of());
        console.err().println("Wrote " + file);
    }

    private RecordedTree tree(MeasuredRelease release, long messages) throws LaunchException, InterruptedException {
        releases.prepare(release.version());
        Engine engine = jvm.engine(console, ProgramOptions.TIME_LIMIT, Optional.empty(), Optional.empty(), cleanup);
        try (engine;
                ConsoleProgress progress = jvm.progress(console)) {
            return engine.tree(release.plan(), messages, new TreeShape(false, false, false), progress);
        }
    }
}
