package dev.postage.report.baseline.syntax;

import java.io.Serial;

/** A line that cannot be read. The reader that catches it adds the name of the file. */
public final class SyntaxException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int line;

    SyntaxException(int line, String message) {
        super(message);
        this.line = line;
    }

    /** The line's number, from 1. */
    public int line() {
        return line;
    }
}
