package dev.postage.agent.instrument.counting;

import dev.postage.agent.instrument.classfile.OffsetReader;
import java.util.HashMap;
import java.util.Map;
import net.bytebuddy.jar.asm.Label;

/**
 * Labels for the {@code new} instructions of an instrumented method. Stack map frames identify an uninitialised object
 * by the label of its {@code new}, and counting code may now separate that instruction from its original label.
 */
public final class AllocationLabels {
    private Map<Integer, Label> labels = Map.of();

    /** Returns the label for the {@code new} at this offset of the original code. */
    public Label at(int offset) {
        Label label = labels.get(offset);
        if (label == null) {
            label = new Label();
            labels = labels.isEmpty() ? new HashMap<>() : labels;
            labels.put(offset, label);
        }
        return label;
    }

    /** Returns the replacement for a label of the original code. */
    Label exchange(Label original) {
        return at(OffsetReader.offsetOf(original));
    }
}
