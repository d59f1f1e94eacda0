package dev.postage.codec.amqp.cli;

/** Thrown for an invalid command line. The message says how to correct it. */
final class UsageException extends Exception {
    private static final long serialVersionUID = 1L;

    UsageException(String message) {
        super(message);
    }
}
