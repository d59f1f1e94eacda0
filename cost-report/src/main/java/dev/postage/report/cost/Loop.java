package dev.postage.report.cost;

/**
 * The kind of consumer loop that delivers messages to the handler, from the lowest level of abstraction to the highest.
 */
public enum Loop {
    /** A hand-written loop over the client. */
    RAW("raw"),
    /** A listener container with nothing above it. */
    LIBRARY("library"),
    /** The service a user writes. */
    FRAMEWORK("framework");

    private final String label;

    Loop(String label) {
        this.label = label;
    }

    /** The name used in configuration and reports. */
    public String label() {
        return label;
    }
}
