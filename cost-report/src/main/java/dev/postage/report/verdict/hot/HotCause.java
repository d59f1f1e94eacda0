package dev.postage.report.verdict.hot;

import dev.postage.report.cost.code.CodeChange;

/**
 * The change behind the growth of a hot method.
 *
 * @param change for an edited method, with the line that adds most
 * @param measured whether its edit accounts for the growth; otherwise it is only the likeliest change
 * @param action what that line does, such as {@code calls Arrays.copyOf}; may be empty
 */
public record HotCause(CodeChange change, boolean measured, String action) {}
