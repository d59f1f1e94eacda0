package dev.postage.agent.counts;

import java.util.Optional;

/**
 * A stretch of code within one source line. If the agent splits a class by line, each stretch of a method is counted like a
 * method of its own, whose descriptor is followed by these fields. A call is a stretch by itself.
 *
 * @param file the name of the source file; with the folders of its package only if that is not the package of the class
 * @param line from 1
 * @param digest of the line's bytecode in this method; it stays the same when the line moves
 * @param callee what a call invokes, as {@code package.Class#method} or one of the constants here; empty for other code
 */
public record SourceSite(String file, int line, String digest, String callee) {
    /** The callee of the instruction that concatenates strings. */
    public static final String CONCATENATION = "concat";

    /** The callee of the instruction that creates a lambda or a method reference. */
    public static final String LAMBDA = "lambda";

    /** The callee of a constructor's call of {@code super(...)}. */
    public static final String SUPER = "super";

    /** The callee of a constructor's call of {@code this(...)}. */
    public static final String THIS = "this";

    /** No name in a class file that a compiler writes contains it. */
    public static final String SEPARATOR = "\u0001";

    private static final int FIELDS = 5;

    /** The descriptor under which this stretch of a method is counted. */
    public String appendTo(String descriptor) {
        return descriptor + SEPARATOR + file + SEPARATOR + line + SEPARATOR + digest + SEPARATOR + callee;
    }

    /** The descriptor of the whole method, given that of one of its stretches. */
    public static String removeFrom(String descriptor) {
        return descriptor.substring(0, descriptor.indexOf(SEPARATOR));
    }

    /** Reads what {@link #appendTo} wrote; empty for the descriptor of a whole method. */
    public static Optional<SourceSite> in(String descriptor) {
        if (!descriptor.contains(SEPARATOR)) {
            return Optional.empty();
        }
        String[] fields = descriptor.split(SEPARATOR, -1);
        return fields.length == FIELDS && isLine(fields[2])
                ? Optional.of(new SourceSite(fields[1], Integer.parseInt(fields[2]), fields[3], fields[4]))
                : Optional.empty();
    }

    private static boolean isLine(String text) {
        boolean digits = !text.isEmpty() && text.length() < 10;
        for (int i = 0; digits && i < text.length(); i++) {
            digits = text.charAt(i) >= '0' && text.charAt(i) <= '9';
        }
        return digits;
    }
}
