package dev.postage.report.runs;

import org.codehaus.plexus.util.SelectorUtils;

/**
 * A name pattern: {@code *} matches any characters, {@code ?} matches one, and everything else is literal.
 *
 * @param pattern the pattern as it was written
 */
public record Glob(String pattern) {

    /** Whether the whole name matches the pattern. Matching is case-sensitive. */
    public boolean matches(String name) {
        return SelectorUtils.match(pattern, name);
    }
}
