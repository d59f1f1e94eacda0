package dev.postage.report.verdict.cause;

import dev.postage.report.code.changes.CodeChange;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The change that explains the growth of one row.
 *
 * @param measured whether it was seen to grow by enough in that row; otherwise it is only the likeliest change
 * @param contributors the other changes that add to the growth, the largest first
 * @param others the changes that may have a part in it, which can repeat those above
 */
record Attribution(CodeChange cause, boolean measured, List<CodeChange> contributors, List<CodeChange> others) {
    /** The same growth with a likelier cause. The present one remains a possibility. */
    Attribution inFavourOf(CodeChange likelier) {
        Predicate<CodeChange> further = change -> !change.equals(likelier);
        return new Attribution(
                likelier,
                measured,
                contributors.stream().filter(further).toList(),
                Stream.concat(Stream.of(cause), others.stream().filter(further)).toList());
    }

    Attribution asPossible() {
        return new Attribution(cause, false, List.of(), others);
    }
}
