package dev.postage.report.cli.options;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.measure.TreeShape;
import picocli.CommandLine.Option;

/** The options for the shape of a call tree and the metric that it shows. */
public final class TreeOptions {
    @Option(
            names = "--metric",
            paramLabel = "METRIC",
            converter = MetricIdConverter.class,
            completionCandidates = MetricIdConverter.Drawable.class,
            description = "The metric to draw, from the list below. Default: instructions.")
    private MetricId metric = Metric.INSTRUCTIONS;

    @Option(
            names = "--whole-run",
            description =
                    "Show one whole run of N messages, including start-up, instead of the difference between two runs.")
    private boolean wholeRun;

    @Option(
            names = "--fold-recursion",
            description = "Merge recursive calls into the first occurrence of their method on the path.")
    private boolean foldRecursion;

    @Option(
            names = "--by-thread",
            description = "Start each call path with its thread's name, ignoring any numbers in the name.")
    private boolean byThread;

    public MetricId metric() {
        return metric;
    }

    /** Which call paths are kept. */
    public TreeShape shape() {
        return new TreeShape(wholeRun, foldRecursion, byThread);
    }
}
