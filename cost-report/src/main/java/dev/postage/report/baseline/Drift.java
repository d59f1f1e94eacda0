package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Escapes;
import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.runs.Counts;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The small changes of cost that renewals have accepted without rewriting the entries of the tests:
 *
 * <pre>
 * drift CLASS.METHOD ENTRY=INSTRUCTIONS,OBJECTS,BYTES ...
 * </pre>
 *
 * <p>One edit can move hundreds of tests. Filed under the edited method, that takes one line, and the lines of two branches add up when
 * they are merged. {@code ENTRY} is a digest of an entry's name and numbers, so its drift lapses when it is rewritten.
 *
 * <p>If one branch rewrites an entry and another adds drift to it, their merge loses one of the two changes. The next
 * edit that this test runs may then be charged with it.
 *
 * @param byMethod the change in each entry's totals
 */
record Drift(SortedMap<String, SortedMap<String, Counts>> byMethod) {
    static final String KIND = "drift";
    static final Drift NONE = new Drift(Collections.emptySortedMap());

    private static final int DIGEST_LENGTH = 8;
    private static final Pattern FIELD = Pattern.compile("(\\w+)=(-?\\d{1,15}),(-?\\d{1,15}),(-?\\d{1,15})");

    static String digest(String name, Recorded entry) {
        String text = name + " " + numbers(entry.figures().steady());
        return UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                .toString()
                .substring(0, DIGEST_LENGTH);
    }

    /** How far the totals of an entry have moved. */
    Counts of(String name, Recorded entry) {
        if (byMethod.isEmpty()) {
            return Counts.ZERO;
        }
        String digest = digest(name, entry);
        return byMethod.values().stream()
                .map(changes -> changes.get(digest))
                .filter(Objects::nonNull)
                .reduce(Counts.ZERO, Counts::plus);
    }

    /**
     * Adds the changes of one renewal. The lines of other methods stay as they are, until all their entries have lapsed.
     *
     * @param current the digests of the baseline's entries
     */
    Drift plus(String method, Map<String, Counts> changes, Set<String> current) {
        SortedMap<String, SortedMap<String, Counts>> all = new TreeMap<>(byMethod);
        if (!changes.isEmpty()) {
            SortedMap<String, Counts> line = new TreeMap<>(changes);
            all.getOrDefault(method, new TreeMap<>())
                    .forEach((entry, change) -> line.merge(entry, change, Counts::plus));
            line.entrySet()
                    .removeIf(change -> !current.contains(change.getKey())
                            || change.getValue().equals(Counts.ZERO));
            all.put(method, line);
        }
        all.values().removeIf(line -> Collections.disjoint(current, line.keySet()));
        return new Drift(all);
    }

    /** Drops the drift of entries that were rewritten, which has not lapsed if they got the same numbers as at some earlier time. */
    Drift without(Set<String> digests) {
        SortedMap<String, SortedMap<String, Counts>> all = new TreeMap<>(byMethod);
        all.replaceAll((_, line) -> new TreeMap<>(line));
        all.values().forEach(line -> line.keySet().removeIf(digests::contains));
        all.values().removeIf(Map::isEmpty);
        return new Drift(all);
    }

    /** Reads such lines. If a merge has left two for one method, the larger change counts. */
    static Drift read(List<Line> lines) {
        SortedMap<String, SortedMap<String, Counts>> all = new TreeMap<>();
        for (Line line : lines) {
            Fields fields = line.values();
            SortedMap<String, Counts> changes = all.computeIfAbsent(fields.name(), _ -> new TreeMap<>());
            while (fields.hasNext()) {
                read(fields.word(), line, changes);
            }
        }
        return new Drift(all);
    }

    private static void read(String word, Line line, Map<String, Counts> changes) {
        Matcher field = FIELD.matcher(word);
        if (!field.matches()) {
            throw line.damaged(Line.quote(word) + " is not a digest with three numbers");
        }
        Counts change = new Counts(
                Long.parseLong(field.group(2)), Long.parseLong(field.group(3)), Long.parseLong(field.group(4)));
        changes.merge(field.group(1), change, (one, other) -> one.combine(other, Math::max));
    }

    /** The line of a method. */
    String format(String method) {
        return byMethod.get(method).entrySet().stream()
                .map(change -> " " + change.getKey() + "=" + numbers(change.getValue()))
                .collect(Collectors.joining("", KIND + " " + Escapes.escape(method), ""));
    }

    private static String numbers(Counts counts) {
        return counts.instructions() + "," + counts.blocks() + "," + counts.bytes();
    }
}
