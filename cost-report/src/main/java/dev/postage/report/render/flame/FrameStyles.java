package dev.postage.report.render.flame;

import dev.postage.report.cost.Owners;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Chooses the colour and symbol of each frame in an SVG: by its change in a differential graph, otherwise by its owner.
 */
final class FrameStyles {
    private final FlameGraph graph;
    private final Frames frames;
    private final FrameLayout layout;
    private final Map<String, OwnerStyle> marks = new LinkedHashMap<>();

    /**
     * The style of a frame, or an entry of the legend.
     *
     * @param mark a symbol before the name, for readers who cannot tell the colours apart
     */
    record Style(FrameColour colour, String mark, String label) {}

    FrameStyles(FlameGraph graph, Frames frames, FrameLayout layout) {
        this.graph = graph;
        this.frames = frames;
        this.layout = layout;
        graph.owners().ifPresent(owners -> OwnerStyle.of(owners).forEach(mark -> marks.put(mark.owner(), mark)));
    }

    Style of(int frame) {
        if (graph.comparison().isPresent()) {
            return style(Change.of(layout.totalBefore(frame), layout.total(frame)));
        }
        if (frames.method(frame).name().isEmpty() && !frames.method(frame).namesType()) {
            return new Style(FrameColour.SAME, "", "");
        }
        return graph.owners()
                .map(owners -> style(owner(owners, frame)))
                .orElse(new Style(FrameColour.valueOf("PLAIN_" + (frame % 2)), "", ""));
    }

    List<Style> legend() {
        List<Style> legend = new ArrayList<>();
        if (graph.comparison().isPresent()) {
            for (Change change : Change.values()) {
                legend.add(style(change));
            }
        } else {
            marks.values().forEach(mark -> legend.add(style(mark)));
        }
        return legend;
    }

    private OwnerStyle owner(Owners owners, int frame) {
        int payer = frames.method(frame).namesType() ? frames.caller(frame) : frame;
        return marks.get(owners.ownerOf(frames.method(payer).className()));
    }

    private static Style style(Change change) {
        return new Style(change.colour(), change.mark(), change.label());
    }

    private static Style style(OwnerStyle mark) {
        return new Style(mark.colour(), mark.letter(), mark.owner());
    }
}
