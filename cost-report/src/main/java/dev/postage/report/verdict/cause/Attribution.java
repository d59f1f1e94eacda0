package dev.postage.report.verdict.cause;

import dev.postage.report.cost.code.CodeChange;
import java.util.List;

/**
 * The change that explains the growth of one row.
 *
 * @param measured whether it was seen to grow by enough in that row; otherwise it is only the likeliest change
 * @param contributors the other changes that add to the growth, the largest first
 * @param others the remaining changes that may have a part in it
 */
record Attribution(CodeChange cause, boolean measured, List<CodeChange> contributors, List<CodeChange> others) {
    Attribution asPossible() {
        return new Attribution(cause, false, List.of(), others);
    }
}
