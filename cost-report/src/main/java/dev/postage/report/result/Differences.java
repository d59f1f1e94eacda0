package dev.postage.report.result;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the two sides of a comparison differ, beside the rows. The sides are commits, or releases of a library.
 *
 * @param jars the jars that differ, starting with those that the user named
 * @param notes on how they were compared, the most important first
 * @param findings what a comparison of commits has found in the code, kind by kind
 * @param benchmarksOverBudget the names of the benchmarks that were not measured, to save time
 * @param shard present if the comparison is one shard of several
 */
public record Differences(
        List<JarChange> jars,
        List<Note> notes,
        List<Finding> findings,
        List<String> benchmarksOverBudget,
        Optional<ShardResult> shard) {

    public static final Differences NONE = of(List.of(), List.of());

    public Differences {
        jars = List.copyOf(jars);
        notes = List.copyOf(notes);
        findings = findings.stream()
                .sorted(Comparator.comparingInt(Differences::rank))
                .toList();
        benchmarksOverBudget = List.copyOf(benchmarksOverBudget);
    }

    private static int rank(Finding finding) {
        return switch (finding) {
            case HotMethod _ -> 0;
            case QueryFinding _ -> 1;
            case ChangedMethod _ -> 2;
        };
    }

    /** A comparison in which only jars differ. */
    public static Differences of(List<JarChange> jars, List<String> warnings) {
        return new Differences(jars, Note.warnings(warnings), List.of(), List.of(), Optional.empty());
    }

    /** Whether any note is on this topic. */
    public boolean hasNote(Note.Topic topic) {
        return notes.stream().anyMatch(note -> note.topic() == topic);
    }

    public Differences withNotes(List<Note> others) {
        return new Differences(jars, others, findings, benchmarksOverBudget, shard);
    }

    /** A copy with these warnings before its notes. */
    Differences afterWarnings(List<String> warnings) {
        List<Note> all = new ArrayList<>(Note.warnings(warnings));
        all.addAll(notes);
        return withNotes(all);
    }

    public Differences withFindings(List<? extends Finding> others) {
        return new Differences(jars, notes, List.copyOf(others), benchmarksOverBudget, shard);
    }

    /** A copy with these changed methods in place of its own. */
    public Differences withChangedMethods(List<ChangedMethod> methods) {
        List<Finding> all = new ArrayList<>(findings);
        all.removeIf(ChangedMethod.class::isInstance);
        all.addAll(methods);
        return withFindings(all);
    }

    public Differences withShard(Optional<ShardResult> result) {
        return new Differences(jars, notes, findings, benchmarksOverBudget, result);
    }

    /** The union of both, without duplicates. */
    Differences with(Differences other) {
        Map<Object, Finding> all = new LinkedHashMap<>();
        union(findings, other.findings).forEach(each -> all.merge(each.identity(), each, Finding::plus));
        return new Differences(
                union(jars, other.jars),
                Note.distinct(union(notes, other.notes)),
                List.copyOf(all.values()),
                union(benchmarksOverBudget, other.benchmarksOverBudget),
                Optional.empty());
    }

    private static <T> List<T> union(List<T> one, List<T> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().toList();
    }
}
