package dev.postage.report.document;

import java.util.List;
import java.util.stream.Stream;

/**
 * How the libraries on the two sides of an upgrade differ.
 *
 * @param jars the jars that differ, starting with those that the user named
 * @param notes warnings that the two sides may not do the same work
 */
public record Upgrade(List<JarChange> jars, List<String> notes) {

    public Upgrade {
        jars = List.copyOf(jars);
        notes = List.copyOf(notes);
    }

    /** The union of both, without duplicates. */
    Upgrade with(Upgrade other) {
        return new Upgrade(
                Stream.concat(jars.stream(), other.jars.stream()).distinct().toList(),
                Stream.concat(notes.stream(), other.notes.stream()).distinct().toList());
    }
}
