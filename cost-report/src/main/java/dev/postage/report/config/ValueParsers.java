package dev.postage.report.config;

import dev.postage.report.cost.MetricId;
import dev.postage.report.launch.process.TimeLimit;
import dev.postage.report.runs.Glob;
import dev.postage.report.verdict.Limit;
import dev.postage.report.verdict.LimitException;
import dev.postage.report.verdict.Origin;
import dev.postage.report.verdict.ScopedLimit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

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

    /** Reads {@code true} or {@code false}, in any of YAML's spellings. */
    static boolean bool(YamlNode node) throws ConfigurationException {
        return switch (YamlMapping.text(node)) {
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            default -> throw YamlMapping.unexpected(node, "true or false");
        };
    }

    /** Reads the name of an enum constant, in lower case. */
    static <E extends Enum<E>> E constant(YamlNode node, E[] constants) throws ConfigurationException {
        String text = YamlMapping.text(node);
        List<String> labels = Arrays.stream(constants)
                .map(constant -> constant.name().toLowerCase(Locale.ROOT))
                .toList();
        if (!labels.contains(text)) {
            throw YamlMapping.unexpected(node, "one of " + String.join(", ", labels));
        }
        return constants[labels.indexOf(text)];
    }

    /** Reads the name of a metric, such as {@code calls(com.acme.Prices#lookUp)}. */
    static MetricId metric(YamlNode node) throws ConfigurationException {
        String text = YamlMapping.text(node);
        return MetricId.parse(text)
                .orElseThrow(() -> new ConfigurationException(node.position(), MetricId.unknown(text)));
    }

    /**
     * Reads a list of limits, in which {@code objects: 160} stands for {@code objects<=160}; or a section of such keys.
     */
    static List<Limit> limits(YamlNode node, YamlMapping.Parser<Limit> parser) throws ConfigurationException {
        List<Limit> limits = new ArrayList<>();
        for (YamlNode item : YamlMapping.list(node, each -> each)) {
            for (YamlNode text : item instanceof YamlMapping section ? asTexts(section) : List.of(item)) {
                limits.add(parser.read(text));
            }
        }
        return limits;
    }

    private static List<YamlNode> asTexts(YamlMapping section) throws ConfigurationException {
        List<YamlNode> texts = new ArrayList<>();
        for (Map.Entry<String, YamlMapping.Entry> entry : section.entries().entrySet()) {
            YamlNode values = entry.getValue().value();
            for (String value : YamlMapping.texts(values)) {
                texts.add(new YamlNode.Text(entry.getValue().key(), values.path(), entry.getKey() + "<=" + value));
            }
        }
        return texts;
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

    /** Reads a section whose keys are patterns for names, each with a list of limits. */
    static List<ScopedLimit> limitsByPattern(YamlNode node, YamlMapping.Parser<Limit> parser)
            throws ConfigurationException {
        Map<String, List<Limit>> rows = YamlMapping.section(node).all(list -> limits(list, parser));
        List<ScopedLimit> all = new ArrayList<>();
        rows.forEach((pattern, limits) -> limits.forEach(limit -> all.add(new ScopedLimit(new Glob(pattern), limit))));
        return all;
    }
}
