package dev.postage.report.render.flame;

import dev.postage.report.cost.Owners;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** How frames look in a picture that cannot be asked: by their change, else by their owner, else alike. */
final class FrameStyles {
    private final FlameGraph graph;
    private final Frames frames;
    private final FrameLayout layout;
    private final Map<String, OwnerStyle> marks = new LinkedHashMap<>();

    /**
     * The look of a frame, or a line of the legend.
     *
     * @param mark stands before the name, for those who do not see the colour
     */
    record Look(FrameColour shade, String mark, String label) {}

    FrameStyles(FlameGraph graph, Frames frames, FrameLayout layout) {
        this.graph = graph;
        this.frames = frames;
        this.layout = layout;
        graph.owners().ifPresent(owners -> OwnerStyle.of(owners).forEach(mark -> marks.put(mark.owner(), mark)));
    }

    Look of(int frame) {
        if (graph.comparison().isPresent()) {
            return look(Change.of(layout.totalBefore(frame), layout.total(frame)));
        }
        if (frames.method(frame).name().isEmpty() && !frames.method(frame).namesType()) {
            return new Look(FrameColour.SAME, "", "");
        }
        return graph.owners()
                .map(owners -> look(owner(owners, frame)))
                .orElse(new Look(FrameColour.valueOf("PLAIN_" + (frame % 2)), "", ""));
    }

    List<Look> legend() {
        List<Look> legend = new ArrayList<>();
        if (graph.comparison().isPresent()) {
            for (Change change : Change.values()) {
                legend.add(look(change));
            }
        } else {
            marks.values().forEach(mark -> legend.add(look(mark)));
        }
        return legend;
    }

    private OwnerStyle owner(Owners owners, int frame) {
        int payer = frames.method(frame).namesType() ? frames.caller(frame) : frame;
        return marks.get(owners.ownerOf(frames.method(payer).className()));
    }

    private static Look look(Change change) {
        return new Look(change.shade(), change.mark(), change.label());
    }

    private static Look look(OwnerStyle mark) {
        return new Look(mark.shade(), mark.letter(), mark.owner());
    }
}
