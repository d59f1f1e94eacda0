package dev.postage.report.baseline;

import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Spread;
import dev.postage.report.runs.Allocation;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.Fingerprint;
import dev.postage.report.runs.MethodKey;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** The lines of one scenario of version 3; they are understood once the number of messages is known. */
final class OutlineSection {
    /** How many words stand behind each kind; those of the last may have blanks. */
    private static final Map<String, Integer> WORDS = Map.ofEntries(
            Map.entry("messages", 1),
            Map.entry("steady", 3),
            Map.entry("lowest", 3),
            Map.entry("highest", 3),
            Map.entry("cold", 3),
            Map.entry("run", 3),
            Map.entry("uncounted", 3),
            Map.entry("method", 6),
            Map.entry("package", 4),
            Map.entry("type", 3),
            Map.entry("place", -1),
            Map.entry("condition", 2));

    private final int firstLine;
    private final Map<String, List<String>> single = new HashMap<>();
    private final List<List<String>> named = new ArrayList<>();
    private final SortedMap<String, String> conditions = new TreeMap<>();
    private final Map<String, Integer> keys = new HashMap<>();

    OutlineSection(int firstLine) {
        this.firstLine = firstLine;
    }

    int firstLine() {
        return firstLine;
    }

    SortedMap<String, String> conditions() {
        return conditions;
    }

    /** @throws IllegalArgumentException if it is none that is written, or there already */
    void add(String line, int number) {
        String kind = line.split(" ", 2)[0];
        int count = WORDS.getOrDefault(kind, 0);
        List<String> words = Arrays.asList(line.split(" ", count + 1));
        if (count == 0 || words.contains("") || (count > 0 && words.size() != count + 1)) {
            throw new IllegalArgumentException("'" + Excerpt.of(line) + "' found, expected "
                    + (count > 0
                            ? kind + " and " + count + " words"
                            : "one of " + String.join(", ", new TreeMap<>(WORDS).keySet()))
                    + " with one blank between them: save the baseline again");
        }
        requireNew(kind, words, number);
        switch (kind) {
            case "condition" -> conditions.put(Token.read(words.get(1)), Token.read(words.get(2)));
            case "place" -> addPlace(words);
            case "method", "package", "type" -> named.add(words);
            default -> single.put(kind, words.subList(1, words.size()));
        }
    }

    private void requireNew(String kind, List<String> words, int number) {
        int names = switch (kind) {
            case "method" -> 3;
            case "package", "type", "condition" -> 1;
            default -> 0;
        };
        String key = String.join(" ", words.subList(0, names + 1));
        Integer earlier = keys.putIfAbsent(key, number);
        if (earlier != null) {
            throw new IllegalArgumentException("'" + Excerpt.of(key) + "' found again after line " + earlier
                    + ", expected once: remove one of them");
        }
    }

    private void addPlace(List<String> words) {
        if (words.size() % 2 == 0) {
            throw new IllegalArgumentException("'place' with " + (words.size() - 1)
                    + " words found, expected pairs of a name and a digest: save the baseline again");
        }
        for (int i = 1; i < words.size(); i += 2) {
            conditions.put(Fingerprint.PLACE + Token.read(words.get(i)), Token.read(words.get(i + 1)));
        }
    }

    /**
     * @param common conditions of all scenarios
     * @throws IllegalArgumentException if a number is missing or out of its range
     */
    Recorded recorded(Map<String, String> common) {
        long messages = PerMessageFormat.read(words("messages").get(0), 1);
        if (messages < 1) {
            throw new IllegalArgumentException(
                    "has " + messages + " messages, expected at least 1: save the baseline again");
        }
        Figures figures = new Figures(messages, counts(words("steady"), messages), total("cold"), total("run"));
        Counts uncounted = total("uncounted");
        return new Recorded(
                figures,
                new Recorded.CoverageSize(0, uncounted.instructions(), uncounted.blocks(), uncounted.bytes()),
                new Fingerprint(new TreeMap<>(common)).with(conditions),
                methods(messages),
                types(messages),
                spread(messages));
    }

    private SortedMap<MethodKey, Counts> methods(long messages) {
        TreeMap<MethodKey, Counts> methods = new TreeMap<>();
        for (List<String> words : named) {
            String name = Token.read(words.get(1));
            if (words.get(0).equals("package")) {
                methods.put(PackageSummary.ofPackage(name), counts(words.subList(2, 5), messages));
            } else if (words.get(0).equals("method")) {
                MethodKey method = new MethodKey(name, Token.read(words.get(2)), Token.read(words.get(3)));
                methods.put(method, counts(words.subList(4, 7), messages));
            }
        }
        return methods;
    }

    private SortedMap<String, Allocation> types(long messages) {
        TreeMap<String, Allocation> types = new TreeMap<>();
        for (List<String> words : named) {
            if (words.get(0).equals("type")) {
                long blocks = PerMessageFormat.read(words.get(2), messages);
                types.put(
                        Token.read(words.get(1)),
                        new Allocation(blocks, PerMessageFormat.read(words.get(3), messages)));
            }
        }
        return types;
    }

    private Spread spread(long messages) {
        return single.containsKey("lowest")
                ? new Spread(counts(words("lowest"), messages), counts(words("highest"), messages), 2)
                : Spread.none(counts(words("steady"), messages));
    }

    private List<String> words(String kind) {
        if (!single.containsKey(kind)) {
            throw new IllegalArgumentException("has no line '" + kind + "': save the baseline again");
        }
        return single.get(kind);
    }

    /** Three numbers that are no differences. */
    private Counts total(String kind) {
        Counts counts = counts(words(kind), 1);
        if (Math.min(counts.instructions(), Math.min(counts.blocks(), counts.bytes())) < 0) {
            throw new IllegalArgumentException("has a number below 0 behind '" + kind + "': save the baseline again");
        }
        return counts;
    }

    private static Counts counts(List<String> words, long messages) {
        return new Counts(
                PerMessageFormat.read(words.get(0), messages),
                PerMessageFormat.read(words.get(1), messages),
                PerMessageFormat.read(words.get(2), messages));
    }
}
