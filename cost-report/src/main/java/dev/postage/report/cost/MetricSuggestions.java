package dev.postage.report.cost;

import dev.postage.report.files.Spelling;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tells a user who mistyped a metric what to write instead, without listing every metric. */
final class MetricSuggestions {
    private static final int MAX_TYPOS = 2;

    private MetricSuggestions() {}

    /** The end of an error message, such as {@code use socket.writes}. */
    static String forUnknown(String text) {
        String lowerCase = text.codePoints()
                .map(Character::toLowerCase)
                .mapToObj(Character::toString)
                .collect(Collectors.joining());
        List<String> near = near(lowerCase.replaceAll("[_ -]", "."));
        List<String> names = near.isEmpty() ? overview() : near;
        return (names.size() == 1 ? "use " : "use one of ") + String.join(", ", names);
    }

    /** The metrics that are a typo away or, failing that, those that share a word with the text. */
    private static List<String> near(String text) {
        if (text.contains("(")) {
            return names(MetricType::onRequest);
        }
        int least = Stream.of(MetricType.values())
                .mapToInt(type -> distance(text, type))
                .min()
                .orElseThrow();
        if (least <= MAX_TYPOS) {
            return names(type -> distance(text, type) == least);
        }
        List<String> words = List.of(text.split("\\.", -1));
        return names(type -> Stream.of(type.key().split("\\.", -1)).anyMatch(words::contains));
    }

    /** All metrics, with each family as one pattern. */
    private static List<String> overview() {
        return names(_ -> true).stream()
                .map(name -> name.replaceFirst("^(retained|socket|file|sql)\\..*", "$1.*"))
                .distinct()
                .toList();
    }

    private static List<String> names(Predicate<MetricType> wanted) {
        return Stream.of(MetricType.values())
                .filter(wanted)
                .map(MetricType::syntax)
                .toList();
    }

    private static int distance(String text, MetricType type) {
        return Math.min(Spelling.distance(text, type.key()), Spelling.distance(text, type.syntax()));
    }
}
