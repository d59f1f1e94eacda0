package dev.postage.report.document.flame;

import dev.postage.report.runs.CallTree;

/**
 * The earlier measurement in a differential graph.
 *
 * @param before its name, such as {@code baseline main}
 * @param after the name of the later measurement
 * @param earlier its cost by call path, over as many messages as the later one
 */
public record Comparison(String before, String after, CallTree earlier) {
    /** Older call tree files have no frames for allocated types. */
    boolean hasTypes() {
        return earlier.calls().isEmpty() || earlier.hasTypes();
    }

    Comparison withoutTypes() {
        return new Comparison(before, after, earlier.withoutTypes());
    }
}
