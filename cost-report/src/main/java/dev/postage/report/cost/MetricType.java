package dev.postage.report.cost;

import java.util.Optional;

/**
 * The registry of everything that Postage can count. A new entry here is all that limits, baselines, JSON, reports and flame
 * graphs need to know about a new metric.
 */
public enum MetricType {
    /** Bytecode instructions executed. */
    INSTRUCTIONS("instructions", "instructions", Argument.NONE, "+5%"),
    /** Objects and arrays allocated. Files and JSON call them blocks. */
    OBJECTS("blocks", "objects", Argument.NONE, "+0%"),
    /** The size of the allocated objects. */
    BYTES("bytes", "bytes", Argument.NONE, ""),
    /** Calls of one method, or of any implementation of it. */
    CALLS("calls", "calls", Argument.METHOD, "");

    private final String key;
    private final String plural;
    private final Argument argument;
    private final String defaultLimit;

    MetricType(String key, String plural, Argument argument, String defaultLimit) {
        this.key = key;
        this.plural = plural;
        this.argument = argument;
        this.defaultLimit = defaultLimit;
    }

    /** What a label holds in parentheses.  */
    enum Argument {
        NONE("", ""),
        METHOD(
                "(package.Class#method)",
                "\\([\\p{javaJavaIdentifierPart}.]+#(<init>|[\\p{javaJavaIdentifierPart}-]+)\\)");

        final String syntax;
        final String pattern;

        Argument(String syntax, String pattern) {
            this.syntax = syntax;
            this.pattern = pattern;
        }
    }

    /** The name in limits, files and JSON, without an argument. It never changes once released. */
    public String key() {
        return key;
    }

    /** The unit, such as {@code objects}. */
    public String plural() {
        return plural;
    }

    /** The growth that a newly saved baseline allows unless the user sets a limit, such as {@code +5%}; empty for any growth. */
    public Optional<String> defaultLimit() {
        return Optional.of(defaultLimit).filter(limit -> !limit.isEmpty());
    }

    /** How users write it, such as {@code calls(package.Class#method)}. */
    public String syntax() {
        return (this == OBJECTS ? plural : key) + argument.syntax;
    }

    boolean matches(String label) {
        return label.startsWith(key) && label.substring(key.length()).matches(argument.pattern);
    }
}
