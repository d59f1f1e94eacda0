package dev.postage.report.verdict;

import java.io.Serial;

/** A limit that is malformed or cannot apply. The message says what is wrong with it. */
public final class LimitException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    /** @param position the index of the offending character, from 0 */
    LimitException(String text, int position, String message) {
        super("limit '" + text + "', character " + (position + 1) + ": " + message);
    }

    /** For another option that sets limits, and cannot apply. */
    public LimitException(String message) {
        super(message);
    }

    /** For a limit that is well-formed but cannot apply. The problem continues the sentence "limit 'TEXT' ...". */
    public LimitException(String text, String problem) {
        super("limit '" + text + "' " + problem);
    }
}
