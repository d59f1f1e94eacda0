package dev.postage.report.output;

import dev.postage.report.console.UsageException;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.SuiteCost;
import dev.postage.report.files.OutputFile;
import dev.postage.report.render.flame.Caption;
import dev.postage.report.render.flame.FlameFormat;
import dev.postage.report.render.flame.FlameGraph;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The flame graph of all tests and listeners of a suite. */
public final class SuiteFlame {
    private final Path file;
    private final FlameFormat format;
    private final MetricId metric;

    /**
     * Checks the file before anything is read.
     *
     * @param metric what the widths show
     * @throws UsageException if the file's ending is not that of a format
     * @throws IOException if the file could not be written
     */
    public SuiteFlame(Path file, MetricId metric) throws IOException {
        this.file = file;
        this.metric = metric;
        this.format = FlameFormat.of(file.toString())
                .orElseThrow(
                        () -> new UsageException("--flame " + file.getFileName() + " has no known format. Use one of "
                                + Stream.of(FlameFormat.values())
                                        .map(FlameFormat::ending)
                                        .collect(Collectors.joining(", "))));
        OutputFile.require(file);
    }

    /**
     * Checks the counts before anything is written.
     *
     * @throws IOException if they lack the call paths or the metric
     */
    public void requireData(SuiteCost suite) throws IOException {
        if (suite.paths().calls().isEmpty()) {
            throw new IOException(
                    "--flame needs call paths, which the counts files do not have. Run the tests again with"
                            + " the agent option tree=on");
        }
        if (!suite.metrics().contains(metric)) {
            throw new IOException("--metric needs a metric that the counts files do not have. Run the tests again with"
                    + " the agent option metrics=" + metric.label());
        }
    }

    /**
     * Writes the graph.
     *
     * @throws IOException if the file cannot be written
     */
    public void write(SuiteCost suite) throws IOException {
        Caption caption = new Caption(
                "tests and listeners",
                metric.equals(Metric.INSTRUCTIONS) ? suite.fingerprint().unit().label() : metric.displayName(),
                "JDK " + suite.fingerprint().entries().getOrDefault("java.runtime.version", "unknown"),
                List.of("First runs are included, with their one-time work."));
        FlameGraph graph = FlameGraph.of(caption, metric, suite.runs(), suite.paths());
        OutputFile.write(file, out -> format.write(graph, out));
    }
}
