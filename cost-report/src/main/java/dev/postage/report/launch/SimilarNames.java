package dev.postage.report.launch;

import dev.postage.report.files.Spelling;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the class or method names that a misspelt one may stand for. */
final class SimilarNames {
    private static final int MAX_DISTANCE = 2;

    private SimilarNames() {}

    /** The names whose last part is closest to that of the typed name, best match first; empty if none is close. */
    static List<String> to(String typed, List<String> names) {
        String last = last(typed);
        int allowed = Math.min(MAX_DISTANCE, (last.length() - 1) / 2);
        TreeMap<Integer, List<String>> byDistance = names.stream()
                .distinct()
                .collect(Collectors.groupingBy(
                        name -> Spelling.distance(last, last(name)), TreeMap::new, Collectors.toList()));
        if (byDistance.isEmpty() || byDistance.firstKey() > allowed) {
            return List.of();
        }
        return byDistance.firstEntry().getValue().stream()
                .sorted(Comparator.comparingInt((String name) -> Spelling.distance(typed, name))
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private static String last(String name) {
        return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1)
                .toLowerCase(Locale.ROOT);
    }
}
