package dev.postage.report.launch.process;

import java.io.Serial;
import java.util.List;

/** A child process could not be started, failed, or did not answer in time. */
public final class ProcessException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final transient List<String> lastLines;

    ProcessException(String message) {
        this(message, List.of());
    }

    ProcessException(String message, List<String> lastLines) {
        super(message);
        this.lastLines = List.copyOf(lastLines);
    }

    /** The end of the process's output, oldest line first; may be empty. */
    public List<String> lastLines() {
        return lastLines;
    }
}
