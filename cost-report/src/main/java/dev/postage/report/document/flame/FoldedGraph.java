package dev.postage.report.document.flame;

import dev.postage.report.document.text.Numbers;
import dev.postage.report.runs.CallTree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A graph that is small enough to open. A larger one has its recursion folded and, if that is not enough, its smallest calls.
 * Folding only moves costs between frames, so the total stays the same.
 *
 * @param note tells the user what was folded; empty if the graph is unchanged
 */
public record FoldedGraph(FlameGraph graph, Optional<String> note) {

    /** Folds the graph as far as this format needs. */
    public static FoldedGraph of(FlameGraph graph, FlameFormat format) {
        return of(graph, format, FileSize.limitBytes(format));
    }

    static FoldedGraph of(FlameGraph graph, FlameFormat format, long limitBytes) {
        Frames original = Frames.of(graph);
        if (new FileSize(original, format).bytes() <= limitBytes) {
            return new FoldedGraph(graph, Optional.empty());
        }
        FlameGraph folded = graph.map(CallTree::withoutRecursion);
        Frames frames = Frames.of(folded);
        List<String> steps = new ArrayList<>();
        if (frames.size() < original.size()) {
            steps.add("recursive calls are merged into the first call of their method");
        }
        FileSize size = new FileSize(frames, format);
        if (size.bytes() > limitBytes) {
            SmallCalls small = SmallCalls.toFit(frames, size, limitBytes);
            folded = folded.map(small::folded);
            steps.add("calls of less than " + small.share() + " of the total are merged into one frame per caller");
        }
        return noted(
                folded,
                "The flame graph is folded from " + Numbers.whole(original.size()) + " to "
                        + Numbers.whole(Frames.of(folded).size()) + " frames to keep it small enough to open: "
                        + String.join(", and ", steps) + ". The total is unchanged.");
    }

    /** Adds a note on the folding. Only the HTML page shows notes, so the title says "folded" too. */
    private static FoldedGraph noted(FlameGraph graph, String note) {
        Caption old = graph.caption();
        List<String> notes = new ArrayList<>(old.notes());
        notes.add(note);
        Caption caption = new Caption(old.scenario() + " (folded)", old.unit(), old.jdk(), notes);
        return new FoldedGraph(graph.withCaption(caption), Optional.of(note));
    }
}
