package dev.postage.report.compare.suites;

import dev.postage.report.code.changes.Edits;
import dev.postage.report.code.directives.HotPath;
import dev.postage.report.runs.MethodKey;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * The hot methods of a comparison.
 *
 * @param otherLibraries whether the two sides differ in a library
 */
public record HotPaths(List<HotPath> all, boolean otherLibraries) {

    /** Whether one of them is among the methods that ran somewhere, and the change may have an effect on it there. */
    boolean areAffectedIn(Set<MethodKey> ran, Edits edits) {
        return all.stream().anyMatch(path -> isAffectedIn(path, ran, edits));
    }

    private boolean isAffectedIn(HotPath path, Set<MethodKey> ran, Edits edits) {
        return ran.contains(path.method())
                && (path.mayCallChange(edits, otherLibraries)
                        || !Collections.disjoint(ran, edits.methods().keySet()));
    }
}
