package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.Set;

/**
 * What a branch has changed.
 *
 * @param hot the hot methods that its edits may reach
 * @param unchangedFiles the names of the files that are the same at both commits
 */
public record BranchChange(Edits edits, HotPaths hot, ChangedFiles files, Set<String> unchangedFiles) {
    /** Whether the change cannot affect what the product costs. */
    boolean sparesProduct() {
        return files.areTestsOrDocuments() && edits.changes().isEmpty();
    }

    /** Whether the change may affect a test that ran these methods and libraries at the base. */
    boolean mayAffect(Set<MethodKey> ran) {
        return hot.otherLibraries()
                || !files.resources().isEmpty()
                || hot.areAffectedIn(ran, edits)
                || !Collections.disjoint(ran, edits.methods().keySet());
    }
}
