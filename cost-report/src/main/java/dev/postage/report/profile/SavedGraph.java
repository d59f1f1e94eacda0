package dev.postage.report.profile;

import dev.postage.report.baseline.CallTreeFile;
import dev.postage.report.baseline.StoredTree;
import dev.postage.report.config.selection.UsageException;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Owners;
import dev.postage.report.document.flame.Caption;
import dev.postage.report.document.flame.EarlierTree;
import dev.postage.report.document.flame.FlameGraph;
import dev.postage.report.document.flame.LargestGrowth;
import dev.postage.report.document.flame.OwnFrames;
import dev.postage.report.files.TextFile;
import dev.postage.report.runs.CallTree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Draws a saved call tree or a profiler's collapsed stacks, or the difference between two of one kind. */
public record SavedGraph(CallTreeGraph graph) {

    /**
     * Reads the files, and writes their graph.
     *
     * @param names one file, or the earlier and the later one
     * @throws IOException if a file cannot be read or written, or if the two are not comparable
     */
    public void draw(List<Path> names) throws IOException {
        List<StoredTree> trees = new ArrayList<>();
        List<CallTree> stacks = new ArrayList<>();
        for (Path name : names) {
            Path file = graph.console().directory().resolve(name);
            TextFile.parse(
                    file,
                    text -> isTree(file, text)
                            ? trees.add(CallTreeFile.stored(file, text))
                            : stacks.add(CollapsedStacks.parse(name, text)));
        }
        if (stacks.isEmpty()) {
            graph.drawStored(names, trees);
        } else if (trees.isEmpty()) {
            drawStacks(names, stacks);
        } else {
            throw new UsageException(
                    "a call tree cannot be compared with collapsed stacks. Give two files of one kind");
        }
    }

    private static boolean isTree(Path file, String text) {
        return file.toString().endsWith(CallTreeFile.ENDING)
                || text.lines().anyMatch(line -> line.startsWith("call-tree-version "));
    }

    private void drawStacks(List<Path> names, List<CallTree> stacks) throws IOException {
        if (graph.metric() != Metric.INSTRUCTIONS || graph.output().format().isEmpty()) {
            throw new UsageException("collapsed stacks have one number each, and no metrics. Leave out --metric, and"
                    + " write another format than " + CallTreeFile.ENDING);
        }
        int last = names.size() - 1;
        OwnFrames own = OwnFrames.guess(stacks);
        FlameGraph flame = graph.output()
                .showing(own, Owners.standard(), graph.byOwner())
                .apply(FlameGraph.of(
                        Caption.ofTotals(names.get(last).toString()), graph.metric(), 1, stacks.get(last)));
        if (last > 0) {
            flame = flame.comparedWith(
                    new EarlierTree(names.getFirst().toString(), names.get(last).toString(), stacks.getFirst()));
        }
        graph.output().write(flame).ifPresent(graph.console()::note);
        new LargestGrowth(graph.metric(), Owners.standard().with(own.code()))
                .inTotals(stacks.getFirst(), stacks.get(last))
                .ifPresent(graph.console()::say);
    }
}
