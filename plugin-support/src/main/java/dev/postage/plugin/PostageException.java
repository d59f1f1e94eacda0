package dev.postage.plugin;

/** Fails the build. The message is written for the user. */
public final class PostageException extends Exception {
    private static final long serialVersionUID = 1;

    private final boolean verdict;

    /** An error that prevented the measurement. */
    public PostageException(String message) {
        this(message, false);
    }

    PostageException(String message, boolean verdict) {
        super(message);
        this.verdict = verdict;
    }

    PostageException(String message, Exception cause) {
        super(message, cause);
        this.verdict = false;
    }

    /** Whether the costs were measured and did not pass, as opposed to an error that prevented the measurement. */
    public boolean isVerdict() {
        return verdict;
    }
}
