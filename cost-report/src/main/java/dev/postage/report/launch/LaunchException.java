package dev.postage.report.launch;

import dev.postage.report.runs.FailureKind;
import java.io.Serial;
import java.util.List;

/**
 * A program could not be started, failed, or timed out. The message names the program and says what to do next.
 *
 * <p>A failed program's output may hold secrets, so it is kept in the last lines, which only the terminal shows, and
 * never goes into the message.
 */
public final class LaunchException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    private final transient List<String> lastLines;
    private final FailureKind kind;
    private final boolean notComparable;

    /** A failure of a program that printed nothing worth showing. */
    public LaunchException(String sentence) {
        this(sentence, List.of());
    }

    /**
     * Appends advice to the message if a limit of the operating system was hit.
     *
     * @param sentence what went wrong and what to do next
     * @param lastLines the end of the program's output, oldest line first
     */
    public LaunchException(String sentence, List<String> lastLines) {
        this(FailureKind.OTHER, sentence, lastLines);
    }

    /** Creates an exception with a kind, for failures that code must decide on. */
    public LaunchException(FailureKind kind, String sentence, List<String> lastLines) {
        this(kind, sentence, lastLines, false);
    }

    private LaunchException(FailureKind kind, String sentence, List<String> lastLines, boolean notComparable) {
        super(SystemLimitHint.explained(sentence, lastLines));
        this.lastLines = List.copyOf(lastLines);
        this.kind = kind;
        this.notComparable = notComparable;
    }

    /** The program ran, but its counts are too incomplete for a comparison. This has an exit code of its own. */
    public static LaunchException notComparable(String sentence) {
        return new LaunchException(FailureKind.OTHER, sentence, List.of(), true);
    }

    /** Why the program failed. */
    public FailureKind kind() {
        return kind;
    }

    /** Whether it comes from {@link #notComparable}. */
    public boolean isNotComparable() {
        return notComparable;
    }

    /** The end of the program's output, oldest line first; empty when it printed nothing. */
    public List<String> lastLines() {
        return lastLines == null ? List.of() : lastLines;
    }
}
