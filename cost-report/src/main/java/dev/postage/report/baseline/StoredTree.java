package dev.postage.report.baseline;

import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.CallTree;
import java.util.List;
import java.util.Optional;

/**
 * A call tree as read from a file. The oldest files do not end with the number of paths, so one that was truncated
 * between two lines looks like a smaller tree.
 *
 * @param file its name in messages
 * @param lastLine the number of the line with the last path, from 1
 * @param recorded its content
 * @param ended whether the file ends with the number of its paths, which proves that it is complete
 */
public record StoredTree(String file, int lastLine, RecordedTree recorded, boolean ended) {

    /**
     * Rejects a file without an end line if it is a prefix of the other tree and stops inside a caller. A changed
     * program hardly ever looks like that, because a method that makes one call fewer also executes fewer instructions
     * itself.
     *
     * @throws BaselineFormatException if it is such a prefix
     */
    public void requireNoPartOf(RecordedTree other) throws BaselineFormatException {
        if (ended) {
            return;
        }
        List<CallTree.Call> own = recorded.tree().calls();
        // an old file has fewer metrics than a new tree of the same program
        List<String> labels = recorded.metrics().stream().map(MetricId::label).toList();
        List<CallTree.Call> more =
                other.tree().map((_, counts) -> counts.retaining(labels)).calls();
        if (own.size() < more.size()
                && more.get(own.size()).caller() >= 0
                && more.subList(0, own.size()).equals(own)) {
            throw new BaselineFormatException(
                    file,
                    lastLine,
                    "the file looks truncated: it has only the first " + own.size() + " of the " + more.size()
                            + " paths that it is compared with. Save it again or, " + ifWhole());
        }
    }

    /** A warning that paths may be lost; empty if the file is known to be complete. */
    public Optional<String> doubt() {
        return ended
                ? Optional.empty()
                : Optional.of(
                        file + " is in an old format that does not show whether it was truncated; " + ifWhole() + ".");
    }

    private String ifWhole() {
        return "if it is complete, add the line 'end " + recorded.tree().calls().size() + "' to it";
    }
}
