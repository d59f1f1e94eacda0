package dev.postage.report.cli;

import dev.postage.report.cost.Metric;
import dev.postage.report.files.OutputFile;
import dev.postage.report.points.CountedPoints;
import dev.postage.report.render.flame.Caption;
import dev.postage.report.render.flame.FlameFormat;
import dev.postage.report.render.flame.FlameGraph;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * The flame graph of tests and other delivery points.
 *
 * @param file where it goes
 * @param format as what
 */
record ReadFlame(Path file, FlameFormat format) {
    /**
     * Checks name and folder before anything is read.
     *
     * @throws IOException when no file can be written there
     */
    static ReadFlame of(Path file, CommandLine line) throws IOException {
        FlameFormat format = FlameFormat.of(file.toString())
                .orElseThrow(() -> new ParameterException(
                        line,
                        "--flame " + file.getFileName() + " found, expected a name that ends with one of "
                                + Arrays.stream(FlameFormat.values())
                                        .map(FlameFormat::ending)
                                        .collect(Collectors.joining(", "))));
        OutputFile.require(file);
        return new ReadFlame(file, format);
    }

    /**
     * To be asked before anything is written.
     *
     * @throws IOException when the agent has kept no call paths
     */
    static void requirePaths(CountedPoints counted) throws IOException {
        if (counted.paths().calls().isEmpty()) {
            throw new IOException(
                    "no call paths found for --flame, expected counts that were kept by call path: start the JVM"
                            + " with -javaagent:postage.jar=out=target/postage/{pid}.counts,tree=on");
        }
    }

    /**
     * Writes it.
     *
     * @throws IOException when it cannot be written
     */
    void write(CountedPoints counted, Metric metric) throws IOException {
        String unit =
                metric == Metric.INSTRUCTIONS ? counted.conditions().unit().label() : metric.displayName();
        String jdk = "JDK " + counted.conditions().entries().getOrDefault("java.runtime.version", "unknown");
        Caption caption = new Caption(
                "tests and delivery points",
                unit,
                jdk,
                List.of("First runs are included, with what is done only once."));
        FlameGraph graph = FlameGraph.of(caption, metric, counted.runs(), counted.paths());
        OutputFile.write(file, out -> format.write(graph, out));
    }
}
