package dev.postage.report.config.selection;

import java.io.Serial;

/** The command line is wrong. The command prints the message, points to its help, and exits with code 2. */
public final class UsageException extends RuntimeException {
    @Serial
    private static final long serialVersionUID = 1L;

    /** The message says what is wrong and what to type instead. */
    public UsageException(String message) {
        super(message);
    }

    /**
     * Checks the value of an option.
     *
     * @throws UsageException unless it lies between the bounds, which are inclusive
     */
    public static void requireRange(String option, long value, long min, long max) {
        if (value < min || value > max) {
            throw new UsageException(
                    option + " " + value + " is out of range: use a number from " + min + " to " + max);
        }
    }
}
