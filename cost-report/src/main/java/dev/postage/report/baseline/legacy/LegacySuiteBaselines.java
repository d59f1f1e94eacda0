package dev.postage.report.baseline.legacy;

import dev.postage.report.baseline.syntax.Escapes;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.cost.LimitProfile;
import dev.postage.report.cost.MetricId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Converts the first format of {@code postage read --save-baseline} into version 4:
 *
 * <pre>
 * postage tests 1
 * # CONDITION = VALUE
 * first|later RUNS INSTRUCTIONS BLOCKS BYTES METHOD
 * </pre>
 *
 * <p>The numbers are totals of all runs. Only backslashes and line ends are escaped.
 */
final class LegacySuiteBaselines {
    static final String VERSION = "postage tests 1";

    private static final String NUMBER = " ([0-9]{1,18})";
    private static final Pattern RUNS =
            Pattern.compile("(first|later) ([1-9][0-9]{0,17})" + NUMBER.repeat(3) + " (.+)", Pattern.DOTALL);
    private static final Pattern CONDITION = Pattern.compile("# (.+?) =(?: (.*))?", Pattern.DOTALL);
    private static final Pattern ESCAPE = Pattern.compile("\\\\(.)", Pattern.DOTALL);

    private LegacySuiteBaselines() {}

    /** @param body all lines after the version, including those that look like comments */
    static List<Line> toVersion4(Line version, List<Line> body) {
        // this format lets a later line replace an earlier one of the same name
        Map<String, Line> conditions = new TreeMap<>();
        Map<String, List<Line>> entries = new TreeMap<>();
        for (Line line : body) {
            Matcher condition = CONDITION.matcher(line.text());
            Matcher runs = RUNS.matcher(line.text());
            if (condition.matches()) {
                String value = converted(Objects.requireNonNullElse(condition.group(2), ""));
                conditions.put(
                        condition.group(1),
                        line.with("  condition " + Escapes.escape(condition.group(1)) + " " + value));
            } else if (runs.matches()) {
                String name = converted(runs.group(6) + " " + runs.group(1));
                entries.put(name, entry(name, runs).map(line::with).toList());
            } else {
                throw line.damaged(Line.quote(line.text()) + " is not 'first' or 'later', four numbers and a method");
            }
        }
        List<Line> lines = new ArrayList<>();
        Stream.of("baseline-version 4", LegacyBaselines.COLUMNS, "all scenarios")
                .map(version::with)
                .forEach(lines::add);
        lines.addAll(conditions.values());
        entries.values().forEach(lines::addAll);
        return lines;
    }

    private static Stream<String> entry(String name, Matcher runs) {
        String perRun = "/" + runs.group(2);
        LimitProfile profile = runs.group(1).equals("first") ? LimitProfile.STRICT_FIRST_RUN : LimitProfile.STRICT;
        List<String> limits = MetricId.standard().stream()
                .map(metric -> metric.displayName() + "<="
                        + profile.growth(metric.type()).orElseThrow())
                .toList();
        return Stream.of(
                "scenario " + name,
                "  messages " + runs.group(2),
                "  steady " + runs.group(3) + perRun + " " + runs.group(4) + perRun + " " + runs.group(5) + perRun,
                "  limits " + String.join(" ", limits));
    }

    /** Replaces the old escapes with the current ones. */
    private static String converted(String text) {
        return Escapes.escapeLast(ESCAPE.matcher(text).replaceAll(escape -> switch (escape.group(1)) {
            case "n" -> "\n";
            case "r" -> "\r";
            default -> Matcher.quoteReplacement(escape.group(1));
        }));
    }
}
