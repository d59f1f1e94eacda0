package dev.postage.agent.heap;

import dev.postage.agent.counts.LiveMemory.Size;
import java.util.Optional;

/**
 * The output of {@code VM.stringtable}. The line of interest looks like {@code Number of literals : 872 = 68928 bytes, avg 79.0}.
 *
 * @param text as the JVM printed it
 */
record StringTable(String text) {
    private static final String LITERALS = "Number of literals";

    /** The interned strings, with the bytes of their arrays included; empty if the JVM gave no statistics. */
    Optional<Size> size() {
        int line = text.indexOf(LITERALS);
        int colon = text.indexOf(':', line);
        int equals = text.indexOf('=', colon);
        int unit = text.indexOf("bytes", equals);
        if (line < 0 || colon < 0 || equals < 0 || unit < 0) {
            return Optional.empty();
        }
        return Optional.of(new Size(number(colon + 1, equals), number(equals + 1, unit)));
    }

    private long number(int start, int end) {
        return Long.parseLong(text.substring(start, end).trim());
    }
}
