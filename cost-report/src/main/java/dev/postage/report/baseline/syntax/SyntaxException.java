package dev.postage.report.baseline.syntax;

import java.io.Serial;

/** A line that cannot be read. The reader that catches it adds the name of the file. */
public final class SyntaxException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    private final int line;
    private final String problem;
    private final boolean unsupported;

    SyntaxException(int line, String problem, String advice, boolean unsupported) {
        super(problem + ". " + advice);
        this.problem = problem;
        this.line = line;
        this.unsupported = unsupported;
    }

    /** The line's number, from 1. */
    public int line() {
        return line;
    }

    /** What is wrong, without the advice that follows it in the message. */
    public String problem() {
        return problem;
    }

    /** Whether a newer release of Postage may have written the line. */
    public boolean isUnsupported() {
        return unsupported;
    }
}
