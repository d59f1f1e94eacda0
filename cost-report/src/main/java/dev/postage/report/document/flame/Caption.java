package dev.postage.report.document.flame;

import java.util.List;

/**
 * The text above a flame graph.
 *
 * @param scenario the name of what was measured
 * @param unit the plural noun for the values, such as {@code instructions}, {@code bytes} or {@code samples}
 * @param jdk the JDK that ran it, such as {@code JDK 17.0.15}; empty for another tool's profile
 * @param notes caveats, one sentence each: for example that start-up is included
 */
public record Caption(String scenario, String unit, String jdk, List<String> notes) {
    public Caption {
        notes = List.copyOf(notes);
    }

    /** The caption of another tool's profile, which says nothing about messages. */
    public static Caption ofTotals(String name, String unit) {
        return new Caption(name, unit, "", List.of());
    }

    boolean isOfTotals() {
        return jdk.isEmpty();
    }
}
