package dev.postage.report.document.flame;

import java.util.List;

/**
 * The text above a flame graph.
 *
 * @param scenario the name of what was measured
 * @param unit the plural noun for the values, such as {@code instructions}, {@code bytes} or {@code samples}
 * @param jdk the JDK that ran it, such as {@code JDK 17.0.15}
 * @param notes caveats, one sentence each: for example that start-up is included
 */
public record Caption(String scenario, String unit, String jdk, List<String> notes) {
    public Caption {
        notes = List.copyOf(notes);
    }
}
