package dev.postage.report.runs;

import dev.postage.agent.counts.InclusiveCost;

/** The numbers of calls in a tree that was counted by line. They are no cost, so no line or report may have them. */
public final class MethodEntries {
    private MethodEntries() {}

    /** The tree as it would be if they had not been counted. */
    public static CallTree removedFrom(CallTree tree) {
        return tree.map((_, counts) -> removedFrom(counts)).withoutZeros();
    }

    static Counts removedFrom(Counts counts) {
        return counts.filter(label -> !isLabel(label));
    }

    static boolean isLabel(String label) {
        return label.equals(InclusiveCost.ENTRIES);
    }
}
