package dev.postage.report.baseline;

import dev.postage.report.runs.CallTree;
import java.util.List;
import java.util.Optional;

/**
 * Call paths of a file, and whether they are known to be all. A file of version 1 has no last line that says so, and cut between two
 * lines it is a smaller file of that version.
 *
 * @param file as messages name it
 * @param lastLine the number of the line with the last path, from 1
 * @param recorded what it holds
 * @param ended whether a line with the number of paths follows them
 */
public record StoredTree(String file, int lastLine, RecordedTree recorded, boolean ended) {

    /**
     * Refuses a file without an end that is the beginning of what it is compared with, and stops inside a caller. A change of the
     * program hardly looks like that: a method that makes a call less executes less itself.
     *
     * @throws BaselineFormatException if it is such a beginning
     */
    public void requireNoPartOf(RecordedTree other) throws BaselineFormatException {
        List<CallTree.Call> own = recorded.tree().calls();
        List<CallTree.Call> more = other.tree().calls();
        if (!ended
                && own.size() < more.size()
                && more.get(own.size()).caller() >= 0
                && more.subList(0, own.size()).equals(own)) {
            throw new BaselineFormatException(
                    file,
                    lastLine,
                    "the end of the file found behind " + own.size() + " of the " + more.size()
                            + " paths that it is compared with, and no other difference, expected the rest: it looks cut, write it anew; "
                            + ifWhole());
        }
    }

    /** What the reader of a comparison has to know; empty where the file is known to be whole. */
    public Optional<String> doubt() {
        return ended
                ? Optional.empty()
                : Optional.of(file + " is of version 1, which does not show whether its last paths are lost; "
                        + ifWhole() + ".");
    }

    private String ifWhole() {
        return "if it is whole, add the line 'end " + recorded.tree().calls().size() + "' to it";
    }
}
