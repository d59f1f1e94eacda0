package dev.postage.agent.instrument;

import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.Label;

/** The labels right before each {@code new} of a woven method; frames name uninitialised values by them. */
final class AllocationLabels {
    private Map<Integer, Label> labels = Map.of();

    /** The label of the {@code new} that stood at the offset. */
    Label at(int offset) {
        Label label = labels.get(offset);
        if (label == null) {
            label = new Label();
            labels = labels.isEmpty() ? new HashMap<>() : labels;
            labels.put(offset, label);
        }
        return label;
    }

    /** The label that now stands where the given one stood. */
    Label exchange(Label original) {
        return at(OffsetReader.offsetOf(original));
    }
}
