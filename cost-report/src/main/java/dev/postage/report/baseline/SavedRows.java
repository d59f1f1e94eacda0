package dev.postage.report.baseline;

import dev.postage.report.runs.Counts;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The entries of a {@link SavedSuite}.
 *
 * @param file their totals, without their drift
 * @param details by the names of the entries; an entry has none if its one-time work is unknown
 * @param duplicates the names of the entries that a merge has left twice
 */
public record SavedRows(
        BaselineFile file, Map<String, SavedSuite.Details> details, Drift drift, Set<String> duplicates) {

    public SavedRows {
        details = IndexedEntries.copyOf(details);
    }

    /**
     * A copy for a baseline of this name, with new names for the entries and for the methods that drift is filed under.
     */
    SavedRows renamed(String baseline, UnaryOperator<String> entryNames, UnaryOperator<String> methodNames) {
        Map<String, String> digests = new HashMap<>();
        file.scenarios()
                .forEach((name, entry) ->
                        digests.put(Drift.digest(name, entry), Drift.digest(entryNames.apply(name), entry)));
        SortedMap<String, SortedMap<String, Counts>> lines = rekeyed(drift.byMethod(), methodNames);
        lines.replaceAll((_, line) -> rekeyed(line, digest -> digests.getOrDefault(digest, digest)));
        return new SavedRows(
                new BaselineFile(baseline, true, rekeyed(file.scenarios(), entryNames)),
                rekeyed(details, entryNames),
                new Drift(lines),
                duplicates.stream().map(entryNames).collect(Collectors.toSet()));
    }

    SavedRows withOnly(Predicate<String> names) {
        SortedMap<String, Recorded> entries = new TreeMap<>(file.scenarios());
        entries.keySet().removeIf(names.negate());
        Map<String, SavedSuite.Details> known = new HashMap<>(details);
        known.keySet().removeIf(names.negate());
        return new SavedRows(new BaselineFile(file.name(), true, entries), known, drift, duplicates);
    }

    /** A copy in which the other entries replace their namesakes. */
    SavedRows plus(SavedRows other) {
        SortedMap<String, Recorded> entries = new TreeMap<>(file.scenarios());
        entries.putAll(other.file.scenarios());
        Map<String, SavedSuite.Details> known = new HashMap<>(details);
        known.putAll(other.details);
        return new SavedRows(new BaselineFile(file.name(), true, entries), known, drift, duplicates);
    }

    private static <T> SortedMap<String, T> rekeyed(Map<String, T> values, UnaryOperator<String> newKey) {
        SortedMap<String, T> all = new TreeMap<>();
        values.forEach((key, value) -> all.put(newKey.apply(key), value));
        return all;
    }
}
