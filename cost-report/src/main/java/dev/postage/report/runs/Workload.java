package dev.postage.report.runs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Digests of the work that a program was given, which show whether two measurements can be compared.
 *
 * @param digests by input: the position of an argument from 1, {@code -DNAME}, {@code $NAME}, {@link #STANDARD_INPUT},
 * {@link #REPLAY},
 *     {@link #LOAD} or {@link #LOAD_FILES}. Empty if they were not recorded
 * @param files the name of the file behind some inputs, for messages. They are never stored
 */
public record Workload(SortedMap<String, String> digests, Map<String, String> files) {
    public static final Workload UNKNOWN = new Workload(new TreeMap<>(), Map.of());

    /** The digest of a value that may differ between machines. It matches any other. */
    public static final String ANY = "*";

    /** Precedes the digest of a number that may be a port. Two such numbers match. */
    public static final String PORT = ":";

    public static final String STANDARD_INPUT = "stdin";

    public static final String REPLAY = "replay";
    public static final String LOAD = "load";

    /** The files that a service's load command names. */
    public static final String LOAD_FILES = "load.files";

    public Workload {
        digests = Collections.unmodifiableSortedMap(new TreeMap<>(digests));
        files = Map.copyOf(files);
    }

    /** Reads what {@link #text} has written, and leaves out malformed words. */
    static Workload parse(String text) {
        SortedMap<String, String> digests = new TreeMap<>();
        for (String word : text.split(" ", -1)) {
            int equals = word.lastIndexOf('=');
            if (equals > 0) {
                digests.put(word.substring(0, equals), word.substring(equals + 1));
            }
        }
        return new Workload(digests, Map.of());
    }

    String text() {
        List<String> words = new ArrayList<>();
        digests.forEach((input, digest) -> words.add(input + "=" + digest));
        return String.join(" ", words);
    }

    /** Names the inputs that differ, for people to read; empty if either workload is unknown. */
    public List<String> differencesFrom(Workload earlier) {
        if (digests.isEmpty() || earlier.digests.isEmpty()) {
            return List.of();
        }
        SortedSet<String> inputs = new TreeSet<>(digests.keySet());
        inputs.addAll(earlier.digests.keySet());
        List<String> differing = new ArrayList<>();
        for (String input : inputs) {
            if (!match(earlier.digests.getOrDefault(input, ""), digests.getOrDefault(input, ""))) {
                differing.add(describe(input));
            }
        }
        return List.copyOf(differing);
    }

    private static boolean match(String before, String now) {
        return before.equals(ANY)
                || now.equals(ANY)
                || (before.startsWith(PORT) && now.startsWith(PORT))
                || before.replace(PORT, "").equals(now.replace(PORT, ""));
    }

    private String describe(String input) {
        String name = switch (input) {
            case STANDARD_INPUT -> "standard input";
            case REPLAY -> "the replayed input";
            case LOAD -> "the load command";
            case LOAD_FILES -> "the files of the load command";
            default -> Character.isDigit(input.charAt(0)) ? "argument " + input : input;
        };
        return files.containsKey(input) ? name + " (" + files.get(input) + ")" : name;
    }
}
