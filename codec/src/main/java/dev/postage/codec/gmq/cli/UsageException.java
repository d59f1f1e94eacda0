package dev.postage.codec.gmq.cli;

/** Thrown for an invalid command line. The message says what is wrong with it. */
final class UsageException extends Exception {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
        super(message);
    }
}
