package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The indented lines below one heading of a baseline file, by their first word. Their order does not matter. */
final class EntrySection {
    private static final Set<String> UNNAMED = Set.of(
            "messages",
            "metrics",
            "steady",
            "lowest",
            "highest",
            "cold",
            "run",
            "uncounted",
            "limits",
            "place",
            "work",
            "sizes");

    /** The kinds of lines that may repeat, with the number of fields that tell them apart. */
    private static final Map<String, Integer> NAMED = Map.of(
            "method",
            3,
            "package",
            1,
            "type",
            1,
            "condition",
            1,
            "metric",
            1,
            "item",
            1,
            "code",
            1,
            "call",
            3,
            "curve",
            1);

    private final Line heading;
    private final Map<String, List<Line>> byKind = new HashMap<>();
    private Map<String, Line> byKey = new HashMap<>();
    private Line last;

    EntrySection(Line heading) {
        this.heading = heading;
        this.last = heading;
    }

    Line heading() {
        return heading;
    }

    /** Refuses a line of an unknown kind, and one that is there already. */
    void add(Line line) {
        Fields fields = line.fields();
        String kind = fields.word();
        if (!UNNAMED.contains(kind) && !NAMED.containsKey(kind)) {
            throw line.damaged("a baseline line cannot start with " + Line.quote(kind));
        }
        StringBuilder key = new StringBuilder(kind);
        for (int i = 0; i < NAMED.getOrDefault(kind, 0); i++) {
            key.append(' ').append(fields.word());
        }
        if (kind.equals("item")) {
            // its text comes last, after the number
            fields.word();
            key.append(' ').append(fields.rest());
        }
        Line earlier = byKey.putIfAbsent(key.toString(), line);
        if (earlier != null && kind.equals("messages") && !earlier.equals(last)) {
            // this line begins every scenario, so removing it would not help
            throw line.damaged("'messages' is already on line " + earlier.number()
                    + ", so a 'scenario NAME' line may be missing above this one");
        }
        if (earlier != null) {
            throw line.repeats(key.toString(), earlier);
        }
        byKind.computeIfAbsent(kind.intern(), _ -> new ArrayList<>(1)).add(line);
        last = line;
    }

    /** Frees what only {@link #add} needs, which is much for thousands of sections. No line may follow. */
    void close() {
        byKey = Map.of();
    }

    boolean isEmpty() {
        return byKind.isEmpty();
    }

    boolean has(String kind) {
        return byKind.containsKey(kind);
    }

    /** The fields after the first word of a line that must be there. */
    Fields one(String kind) {
        if (!has(kind)) {
            throw heading.damaged(Line.quote(heading.text()) + " has no '" + kind + "' line");
        }
        return all(kind).getFirst();
    }

    /** The fields after the first word of each line of a kind. */
    List<Fields> all(String kind) {
        List<Fields> all = new ArrayList<>();
        for (Line line : byKind.getOrDefault(kind, List.of())) {
            all.add(line.values());
        }
        return all;
    }

    /** The text of its lines of some kinds. */
    List<String> texts(Collection<String> kinds) {
        List<String> texts = new ArrayList<>();
        kinds.forEach(kind -> byKind.getOrDefault(kind, List.of()).forEach(line -> texts.add(line.text())));
        return texts;
    }
}
