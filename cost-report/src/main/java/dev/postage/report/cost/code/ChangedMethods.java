package dev.postage.report.cost.code;

import java.util.List;

/** Lists the methods of the project's main code that are new or edited since a baseline. */
public final class ChangedMethods {
    private ChangedMethods() {}

    /** The added and changed methods, sorted by class. */
    public static List<CodeChange> between(SavedCode before, ProjectCode now) {
        return CodeDiff.between(before, now).stream()
                .filter(change -> !change.ofTests() && change.key().descriptor().startsWith("("))
                .toList();
    }
}
