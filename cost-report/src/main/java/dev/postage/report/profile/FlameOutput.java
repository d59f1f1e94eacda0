package dev.postage.report.profile;

import dev.postage.report.baseline.CallTreeFile;
import dev.postage.report.baseline.RecordedTree;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.flame.Caption;
import dev.postage.report.document.flame.EarlierTree;
import dev.postage.report.document.flame.FlameFormat;
import dev.postage.report.document.flame.FlameGraph;
import dev.postage.report.document.flame.FoldedGraph;
import dev.postage.report.document.flame.OwnFrames;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.files.OutputFile;
import dev.postage.report.runs.CallTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The file that a flame graph is written to.
 *
 * @param file an absolute path
 * @param format chosen by the file name extension; empty for the raw data, such as a {@code .tree} file
 */
public record FlameOutput(Path file, Optional<FlameFormat> format) {
    /**
     * Checks the name and the folder before anything is measured.
     *
     * @throws IOException if no file can be written there
     */
    public static FlameOutput of(Path file) throws IOException {
        return of(file, CallTreeFile.ENDING);
    }

    /**
     * Checks the name and the folder, for data that has its own raw format.
     *
     * @param rawEnding the file name extension of that format
     * @throws IOException if the file cannot be written
     */
    public static FlameOutput of(Path file, String rawEnding) throws IOException {
        String name = file.toString();
        Optional<FlameFormat> format = FlameFormat.of(name);
        if (format.isEmpty() && !name.endsWith(rawEnding)) {
            throw new UsageException(
                    "-o " + file.getFileName() + " has an unknown format: use a name that ends with one of "
                            + FlameFormat.endings() + ", " + rawEnding);
        }
        OutputFile.require(file);
        return new FlameOutput(file, format);
    }

    /**
     * Checks a metric before anything is measured.
     *
     * @throws UsageException if the metric has no place in the code
     */
    public static void requireDrawable(MetricId metric) {
        if (metric.type().isBackground()) {
            throw new UsageException("--metric " + metric.label()
                    + " cannot be drawn. To see the other threads, use --threads '*' --by-thread");
        }
        if (metric.type().isPeak()) {
            throw new UsageException("--metric " + metric.label()
                    + " cannot be drawn. 'postage count' names its lines, and --metric bytes shows all allocations");
        }
        if (metric.type().isMeasured()) {
            throw new UsageException("--metric " + metric.label()
                    + " cannot be drawn, because it is not a count. Use --metric socket.roundtrips");
        }
        if (metric.type().isRetained()) {
            throw new UsageException(
                    "--metric " + metric.label() + " cannot be drawn, because retained memory belongs to no"
                            + " call path. 'postage count' lists the retained types, and --metric objects shows who allocates them");
        }
    }

    /** Whether a metric that nobody asked to have counted is zero on every call path, so that its graph would be empty. */
    public static boolean isAbsent(MetricId metric, CallTree tree) {
        return metric.type().isBuiltIn() && tree.calls().stream().allMatch(call -> metric.of(call.self()) == 0);
    }

    /**
     * The style of a graph that opens on the user's code. A page is always coloured by owner.
     *
     * @param colourImage whether an SVG is too
     */
    public UnaryOperator<FlameGraph> showing(OwnFrames own, Owners rules, boolean colourImage) {
        return colourImage || format.equals(Optional.of(FlameFormat.HTML))
                ? graph -> graph.colouredBy(rules.with(own.code())).openingOn(own)
                : UnaryOperator.identity();
    }

    /**
     * Writes the graph.
     *
     * @param earlier what it is compared with, if anything
     * @param style adds what is known about the owners of the frames
     * @return what was folded to keep the file small, for the user; raw data is never folded
     * @throws IOException if the file cannot be written
     */
    public Optional<String> write(
            RecordedTree tree,
            MetricId metric,
            Optional<Named> earlier,
            UnaryOperator<FlameGraph> style,
            List<String> notes)
            throws IOException {
        if (format.isEmpty()) {
            CallTreeFile.save(tree, file);
            return Optional.empty();
        }
        String unit = metric == Metric.INSTRUCTIONS ? tree.unit() : MetricWords.name(metric);
        Caption caption = new Caption(tree.scenario(), unit, tree.jdk(), notes);
        FlameGraph plain = FlameGraph.of(caption, metric, tree.messages(), tree.tree());
        FlameGraph coloured = style.apply(plain);
        FlameGraph graph = earlier.map(before -> coloured.comparedWith(
                        new EarlierTree(before.name(), "now", before.tree().tree())))
                .orElse(coloured);
        return write(graph);
    }

    /**
     * Writes a graph in the {@link #format}, which must be present.
     *
     * @return what was folded to keep the file small, for the user
     * @throws IOException if the file cannot be written
     */
    public Optional<String> write(FlameGraph graph) throws IOException {
        FoldedGraph folded = FoldedGraph.of(graph, format.orElseThrow());
        OutputFile.write(file, out -> format.orElseThrow().write(folded.graph(), out));
        return folded.note();
    }

    /** An earlier measurement and what it is called. */
    public record Named(String name, RecordedTree tree) {}
}
