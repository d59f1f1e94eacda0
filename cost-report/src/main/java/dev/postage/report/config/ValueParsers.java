package dev.postage.report.config;

import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.process.TimeLimit;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Origin;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses YAML scalars into durations, numbers, booleans, enum constants, metrics and limits. */
final class ValueParsers {
    private static final Pattern NUMBER = Pattern.compile("[1-9][0-9]{0,8}");

    private ValueParsers() {}

    /** Reads a duration such as {@code 500ms}, {@code 60s} or {@code 5min}. */
    static Duration duration(YamlNode node) throws ConfigurationException {
        return TimeLimit.parse(YamlMapping.text(node))
                .orElseThrow(() -> YamlMapping.unexpected(node, TimeLimit.EXPECTED));
    }

    /** Reads a number from 1 to 999,999,999. */
    static long number(YamlNode node) throws ConfigurationException {
        String text = YamlMapping.text(node);
        if (!NUMBER.matcher(text).matches()) {
            throw YamlMapping.unexpected(node, "a whole number from 1 to 999999999");
        }
        return Long.parseLong(text);
    }

    /** Reads {@code true} or {@code false}, in each way in which YAML has them. */
    static boolean truth(YamlNode node) throws ConfigurationException {
        return switch (YamlMapping.text(node)) {
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            default -> throw YamlMapping.unexpected(node, "true or false");
        };
    }

    /** Reads one of an enumeration's words, which are its names in lower case. */
    static <E extends Enum<E>> E word(YamlNode node, E[] words) throws ConfigurationException {
        String text = YamlMapping.text(node);
        Function<E, String> label = word -> word.name().toLowerCase(Locale.ROOT);
        return Arrays.stream(words)
                .filter(word -> label.apply(word).equals(text))
                .findFirst()
                .orElseThrow(() -> YamlMapping.unexpected(
                        node, "one of " + Arrays.stream(words).map(label).collect(Collectors.joining(", "))));
    }

    /** Reads the name of a metric, such as {@code calls(com.acme.Prices#lookUp)}. */
    static MetricId metric(YamlNode node) throws ConfigurationException {
        String text = YamlMapping.text(node);
        return MetricId.parse(text)
                .orElseThrow(() -> new ConfigurationException(node.position(), MetricId.unknown(text)));
    }

    /** Reads a limit such as {@code objects<=160}. */
    static Limit limit(YamlNode node) throws ConfigurationException {
        String text = YamlMapping.text(node);
        Position position = node.position();
        try {
            return Limit.parse(text, new Origin.ConfigurationLine(position.file(), position.line()));
        } catch (LimitException e) {
            throw new ConfigurationException(position, e.getMessage());
        }
    }
}
