package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.EditedMethod;
import dev.postage.report.cost.suite.InlinedChanges;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.JudgedTest;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What a suite is compared with. The defaults are those of a saved baseline, and {@link BaseCommit} explains them. */
public sealed interface Base permits Base.Saved, BaseCommit {
    /** The rules for a row that has grown, of which the first that applies decides. */
    List<GrowthRule> rules();

    default String name() {
        return "";
    }

    default UnreliableRows unreliable() {
        return UnreliableRows.NONE;
    }

    default Map<MethodKey, EditedMethod> edits() {
        return Map.of();
    }

    default Set<String> sameSource() {
        return Set.of();
    }

    default InlinedChanges inlined() {
        return InlinedChanges.NONE;
    }

    default List<String> editedResources() {
        return List.of();
    }

    /** The most instructions that the main code can have saved in each run of a row. A baseline cannot tell. */
    default long mainSaving(JudgedTest row) {
        return Long.MAX_VALUE;
    }

    /** A baseline that the user has saved. It cannot run again, and has only one total for each method. */
    record Saved() implements Base {
        @Override
        public List<GrowthRule> rules() {
            return GrowthRule.SINCE_SAVING;
        }
    }
}
