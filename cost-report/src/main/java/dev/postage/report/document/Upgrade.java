package dev.postage.report.document;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the libraries on the two sides of an upgrade differ.
 *
 * @param jars the jars that differ, starting with those that the user named
 * @param notes warnings that the two sides may not do the same work
 * @param changedMethods the new and changed methods, if the sides are commits
 * @param benchmarksOverBudget the names of the benchmarks that were not measured, to save time
 * @param background those of the notes that only say how the sides were measured, and ask nothing of the reader
 * @param queries the calls for each item and the lost conditions that the change has added
 * @param hotMethods the methods of which each call is a message
 * @param shard present if the comparison is one shard of several
 */
public record Upgrade(
        List<JarChange> jars,
        List<String> notes,
        @OmittedIfEmpty List<ChangedMethod> changedMethods,
        @OmittedIfEmpty List<String> benchmarksOverBudget,
        @OmittedIfEmpty List<String> background,
        @OmittedIfEmpty List<QueryFinding> queries,
        @OmittedIfEmpty List<HotMethod> hotMethods,
        Optional<ShardResult> shard) {

    public Upgrade {
        jars = List.copyOf(jars);
        notes = List.copyOf(notes);
        changedMethods = List.copyOf(changedMethods);
        benchmarksOverBudget = List.copyOf(benchmarksOverBudget);
        background = List.copyOf(background);
        queries = List.copyOf(queries);
        hotMethods = List.copyOf(hotMethods);
    }

    /** A comparison in which only jars differ. */
    public static Upgrade of(List<JarChange> jars, List<String> notes) {
        return new Upgrade(jars, notes, List.of(), List.of(), List.of(), List.of(), List.of(), Optional.empty());
    }

    /** The same with other notes. */
    public Upgrade withNotes(List<String> all, List<String> inBackground) {
        return new Upgrade(jars, all, changedMethods, benchmarksOverBudget, inBackground, queries, hotMethods, shard);
    }

    /** The same with other findings on the changed code. */
    public Upgrade withChanges(List<ChangedMethod> methods, List<QueryFinding> findings) {
        return new Upgrade(jars, notes, methods, benchmarksOverBudget, background, findings, hotMethods, shard);
    }

    Upgrade withShard(Optional<ShardResult> result) {
        return new Upgrade(jars, notes, changedMethods, benchmarksOverBudget, background, queries, hotMethods, result);
    }

    /** The JSON has a list for each kind. Only this method and {@link #withFindings} need to know them all. */
    List<Finding> findings() {
        return Stream.of(hotMethods, queries, changedMethods)
                .<Finding>flatMap(List::stream)
                .toList();
    }

    Upgrade withFindings(Collection<Finding> findings) {
        List<HotMethod> hot = new ArrayList<>();
        List<QueryFinding> reads = new ArrayList<>();
        List<ChangedMethod> methods = new ArrayList<>();
        findings.forEach(finding -> finding.visit(new Finding.Visitor<>(hot::add, reads::add, methods::add)));
        return new Upgrade(jars, notes, methods, benchmarksOverBudget, background, reads, hot, shard);
    }

    /** The union of both, without duplicates. */
    Upgrade with(Upgrade other) {
        Map<Object, Finding> all = new LinkedHashMap<>();
        union(findings(), other.findings()).forEach(each -> all.merge(each.identity(), each, Finding::plus));
        return new Upgrade(
                        union(jars, other.jars),
                        union(notes, other.notes),
                        List.of(),
                        union(benchmarksOverBudget, other.benchmarksOverBudget),
                        union(background, other.background),
                        List.of(),
                        List.of(),
                        Optional.empty())
                .withFindings(all.values());
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
