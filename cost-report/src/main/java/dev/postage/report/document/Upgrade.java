package dev.postage.report.document;

import java.util.List;
import java.util.stream.Stream;

/**
 * How the libraries on the two sides of an upgrade differ.
 *
 * @param jars the jars that differ, starting with those that the user named
 * @param notes warnings that the two sides may not do the same work
 * @param changedMethods the new and changed methods, if the sides are commits
 * @param benchmarksOverBudget the names of the benchmarks that were not measured, to save time
 */
public record Upgrade(
        List<JarChange> jars,
        List<String> notes,
        @OmittedIfEmpty List<ChangedMethod> changedMethods,
        @OmittedIfEmpty List<String> benchmarksOverBudget) {

    public Upgrade {
        jars = List.copyOf(jars);
        notes = List.copyOf(notes);
        changedMethods = List.copyOf(changedMethods);
        benchmarksOverBudget = List.copyOf(benchmarksOverBudget);
    }

    /** An upgrade that leaves out no benchmarks. */
    public Upgrade(List<JarChange> jars, List<String> notes, List<ChangedMethod> changedMethods) {
        this(jars, notes, changedMethods, List.of());
    }

    /** An upgrade that changes none of the project's methods. */
    public Upgrade(List<JarChange> jars, List<String> notes) {
        this(jars, notes, List.of());
    }

    /** The union of both, without duplicates. */
    Upgrade with(Upgrade other) {
        return new Upgrade(
                Stream.concat(jars.stream(), other.jars.stream()).distinct().toList(),
                Stream.concat(notes.stream(), other.notes.stream()).distinct().toList(),
                Stream.concat(changedMethods.stream(), other.changedMethods.stream())
                        .distinct()
                        .toList(),
                Stream.concat(benchmarksOverBudget.stream(), other.benchmarksOverBudget.stream())
                        .distinct()
                        .toList());
    }
}
