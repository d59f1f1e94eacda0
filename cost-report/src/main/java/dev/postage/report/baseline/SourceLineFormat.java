package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Escapes;
import dev.postage.report.baseline.syntax.Fields;
import dev.postage.report.baseline.syntax.Line;
import dev.postage.report.baseline.syntax.PerMessageFormat;
import dev.postage.report.cost.lines.RecordedLine;
import dev.postage.report.runs.Counts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes and reads the source lines of a baseline entry:
 *
 * <pre>
 * code Tariff.fee 09bc=4 3fa2=12 3fa2+1=12
 * call Tariff.fee 3fa2 String.matches 2400 15 960
 * </pre>
 *
 * <p>{@code code} has the instructions of each source line of a method, by the digest of its bytecode. Lines with the same
 * digest are numbered in the order of their cost. {@code call} has one action of such a line.
 */
final class SourceLineFormat {
    private static final Pattern LINE = Pattern.compile("([0-9a-f]+(?:\\+[0-9]+)?)=(.+)");

    private SourceLineFormat() {}

    /** @param lines in {@link RecordedLine#ORDER} */
    static List<String> format(List<RecordedLine> lines, Columns columns, long messages) {
        List<String> text = new ArrayList<>();
        Map<String, List<RecordedLine>> byMethod =
                lines.stream().collect(Collectors.groupingBy(RecordedLine::method, TreeMap::new, Collectors.toList()));
        byMethod.forEach((method, own) -> text.addAll(format(Escapes.escape(method), own, columns, messages)));
        return text;
    }

    private static List<String> format(String method, List<RecordedLine> lines, Columns columns, long messages) {
        StringBuilder code = new StringBuilder("code ").append(method);
        List<String> text = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        for (RecordedLine line : lines) {
            int earlier = seen.merge(line.digest(), 1, Integer::sum) - 1;
            String id = line.digest() + (earlier == 0 ? "" : "+" + earlier);
            code.append(' ').append(id).append('=').append(PerMessageFormat.format(line.instructions(), messages));
            line.actions()
                    .forEach((action, counts) -> text.add(String.join(
                            " ", "call", method, id, Escapes.escape(action), columns.format(counts, messages))));
        }
        text.addFirst(code.toString());
        return text;
    }

    static List<RecordedLine> read(EntrySection section, Columns columns, long messages) {
        Map<Id, Long> instructions = new LinkedHashMap<>();
        section.all("code").forEach(fields -> readCode(fields, messages, instructions));
        Map<Id, SortedMap<String, Counts>> actions = new HashMap<>();
        instructions.keySet().forEach(id -> actions.put(id, new TreeMap<>()));
        for (Fields fields : section.all("call")) {
            Id id = new Id(fields.name(), fields.word());
            if (!actions.containsKey(id)) {
                throw fields.damaged("no 'code' line lists " + Line.quote(id.line) + " for " + Line.quote(id.method));
            }
            actions.get(id).put(fields.name(), columns.read(fields, messages));
        }
        return instructions.keySet().stream()
                .map(id -> new RecordedLine(
                        id.method, id.line.replaceFirst("\\+.*", ""), instructions.get(id), actions.get(id)))
                .toList();
    }

    private static void readCode(Fields fields, long messages, Map<Id, Long> instructions) {
        String method = fields.name();
        while (fields.hasNext()) {
            String word = fields.word();
            Matcher line = LINE.matcher(word);
            if (!line.matches()) {
                throw fields.damaged(Line.quote(word) + " is not of the form DIGEST=INSTRUCTIONS");
            }
            instructions.put(
                    new Id(method, line.group(1)), PerMessageFormat.parse(line.group(2), messages, fields.line()));
        }
    }

    /** @param line its digest, with its number if it has one */
    private record Id(String method, String line) {}
}
