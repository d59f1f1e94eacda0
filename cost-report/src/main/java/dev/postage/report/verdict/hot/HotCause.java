package dev.postage.report.verdict.hot;

import dev.postage.report.code.changes.CodeChange;

/**
 * The change responsible for the growth of a hot method.
 *
 * @param change for an edited method, with the line that adds most
 * @param measured whether its edit accounts for the growth; otherwise it is only the likeliest change
 * @param action what that line does, such as {@code calls Arrays.copyOf}; may be empty
 * @param assignsField whether it keeps what it makes
 */
public record HotCause(CodeChange change, boolean measured, String action, boolean assignsField) {

    /** A change without a line of interest. */
    static HotCause whole(CodeChange change, boolean measured) {
        return new HotCause(change, measured, "", /* assignsField= */ false);
    }
}
