package dev.postage.report.config;

import java.io.Serial;

/**
 * Thrown when a configuration file is missing or invalid. The message starts with the file, line and column if they are
 * known.
 */
public final class ConfigurationException extends Exception {
    @Serial
    private static final long serialVersionUID = 1L;

    ConfigurationException(String message) {
        super(message);
    }

    ConfigurationException(Position position, String message) {
        super(position + ": " + message);
    }
}
