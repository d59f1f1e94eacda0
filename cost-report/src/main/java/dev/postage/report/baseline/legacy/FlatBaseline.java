package dev.postage.report.baseline.legacy;

import static dev.postage.report.baseline.syntax.Escapes.escape;
import static dev.postage.report.baseline.syntax.Escapes.escapeLast;

import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts one scenario of a baseline of version 1 or 2. These have one number on each line, in any order:
 *
 * <pre>
 * cost SCENARIO messages|cold.METRIC|run.METRIC|steady.METRIC NUMBER
 * cost SCENARIO steady.METRIC.lowest|steady.METRIC.highest NUMBER     (version 2)
 * coverage SCENARIO classes|excluded|failed|hidden NUMBER
 * fingerprint SCENARIO NAME VALUE
 * method SCENARIO CLASS NAME DESCRIPTOR METRIC NUMBER
 * type SCENARIO TYPE blocks|bytes NUMBER
 * </pre>
 *
 * <p>Steady numbers, methods and types are totals of all messages. Methods and types omit their zeros.
 */
final class FlatBaseline {
    private static final List<String> METRICS = List.of("instructions", "blocks", "bytes");
    private static final List<String> UNCOUNTED = List.of("hidden", "excluded", "failed");
    private static final List<String> NOT_PER_MESSAGE = List.of("cold", "run", "uncounted");
    private static final Pattern COST = Pattern.compile("(cold|run|steady)\\.(\\w+)(?:\\.(lowest|highest))?");

    private final Line heading;
    private final List<Line> converted = new ArrayList<>();
    private final Map<String, Row> rows = new LinkedHashMap<>();
    private long messages = 1;

    /** The numbers that share one line in later versions. */
    private record Row(
            Line first, String key, List<String> columns, Map<String, Line> lines, Map<String, Long> numbers) {}

    private FlatBaseline(Line heading) {
        this.heading = heading;
    }

    /** @param body the lines after the version */
    static List<Line> toVersion3(List<Line> body) {
        Map<String, FlatBaseline> scenarios = new LinkedHashMap<>();
        for (Line line : body) {
            Fields fields = line.fields();
            String kind = fields.word();
            scenarios
                    .computeIfAbsent(fields.name(), name -> new FlatBaseline(line.with("scenario " + escapeLast(name))))
                    .add(kind, fields);
        }
        return scenarios.values().stream()
                .flatMap(scenario -> scenario.lines().stream())
                .toList();
    }

    private void add(String kind, Fields fields) {
        Line line = fields.line();
        switch (kind) {
            case "cost" -> addCost(fields.word(), fields);
            case "coverage" -> addCoverage(fields.word(), fields);
            case "fingerprint" ->
                converted.add(line.with("  condition " + escape(fields.name()) + " " + escapeLast(fields.rest())));
            case "method" -> {
                String method = String.join(" ", fields.word(), fields.word(), fields.word());
                put("method " + method, METRICS, fields.word(), fields);
            }
            case "type" -> put("type " + fields.word(), METRICS.subList(1, 3), fields.word(), fields);
            default ->
                throw line.damaged(Line.quote(kind) + " is not one of cost, coverage, fingerprint, method or type");
        }
        fields.end();
    }

    private void addCost(String name, Fields fields) {
        Matcher cost = COST.matcher(name);
        if (name.equals("messages")) {
            messages = fields.number(1);
            converted.add(fields.line().with("  messages " + messages));
        } else if (cost.matches()) {
            put(cost.group(3) == null ? cost.group(1) : cost.group(3), METRICS, cost.group(2), fields);
        } else {
            throw fields.damaged(Line.quote(name) + " is not a cost");
        }
    }

    private void addCoverage(String name, Fields fields) {
        if (name.equals("classes")) {
            // no verdict ever depended on the number of counted classes, and later versions do not keep it
            fields.number(0);
        } else {
            put("uncounted", UNCOUNTED, name, fields);
        }
    }

    private void put(String key, List<String> columns, String column, Fields fields) {
        Line line = fields.line();
        if (!columns.contains(column)) {
            throw line.damaged(Line.quote(column) + " is not one of " + String.join(", ", columns));
        }
        Row row = rows.computeIfAbsent(key, _ -> new Row(line, key, columns, new HashMap<>(), new HashMap<>()));
        Line earlier = row.lines().putIfAbsent(column, line);
        if (earlier != null) {
            throw line.repeats(key + " " + column, earlier);
        }
        row.numbers().put(column, fields.number(NOT_PER_MESSAGE.contains(key) ? 0 : -Fields.MAX_NUMBER));
    }

    private List<Line> lines() {
        List<Line> lines = new ArrayList<>(List.of(heading));
        lines.addAll(converted);
        rows.values().forEach(row -> lines.add(line(row)));
        return lines;
    }

    private Line line(Row row) {
        boolean sparse = row.key().contains(" ");
        boolean perMessage = !NOT_PER_MESSAGE.contains(row.key());
        StringBuilder text = new StringBuilder("  ").append(row.key());
        for (String column : row.columns()) {
            if (!sparse && !row.numbers().containsKey(column)) {
                throw row.first().damaged("the line for '" + row.key() + " " + column + "' is missing");
            }
            text.append(' ').append(row.numbers().getOrDefault(column, 0L)).append(perMessage ? "/" + messages : "");
        }
        return row.first().with(text.toString());
    }
}
