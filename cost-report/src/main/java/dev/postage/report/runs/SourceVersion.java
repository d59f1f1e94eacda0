package dev.postage.report.runs;

import java.util.Optional;

/**
 * Identifies the source text that a measured class was compiled from.
 *
 * @param digest of that text, if it is known
 * @param problem why it is unknown, as sentences
 */
public record SourceVersion(Optional<String> digest, Optional<String> problem) {
    public static SourceVersion of(String digest) {
        return new SourceVersion(Optional.of(digest), Optional.empty());
    }

    public static SourceVersion unknown(String problem) {
        return new SourceVersion(Optional.empty(), Optional.of(problem));
    }
}
