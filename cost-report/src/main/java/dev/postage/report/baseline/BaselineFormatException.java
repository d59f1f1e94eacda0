package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.SyntaxException;
import java.io.IOException;
import java.io.Serial;

/** A baseline or call tree file cannot be understood. The message names the file and the line, and says what to do. */
public final class BaselineFormatException extends IOException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int line;

    BaselineFormatException(String file, int line, String message) {
        super(file + ":" + line + ": " + message);
        this.line = line;
    }

    public BaselineFormatException(String file, SyntaxException cause) {
        this(file, cause.line(), cause.getMessage());
        initCause(cause);
    }

    /** The line at which reading stopped, from 1. */
    public int line() {
        return line;
    }
}
