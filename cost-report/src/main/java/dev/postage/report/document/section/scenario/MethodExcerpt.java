package dev.postage.report.document.section.scenario;

import dev.postage.report.document.layout.Listings;
import dev.postage.report.files.SourceText;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Chooses the lines of a method to show. It goes by indentation, which works for any language. */
final class MethodExcerpt {
    private static final int CONTEXT_LINES = 4;

    private MethodExcerpt() {}

    /** A row without numbers for each line that is shown, by its number; none without the text. The map is mutable. */
    static Map<Integer, Listings.Row> rows(
            String className, String method, Stream<Integer> lines, Optional<SourceText> text) {
        Map<Integer, Listings.Row> rows = new TreeMap<>();
        if (text.isPresent()) {
            of(className, method, lines, text.get())
                    .forEach((line, code) ->
                            rows.put(line, new Listings.Row(line, Optional.of(code), "", 0, List.of(), List.of())));
        }
        return rows;
    }

    /** The source text that these rows have for a line. */
    static Optional<String> code(Map<Integer, Listings.Row> rows, int line) {
        return Optional.ofNullable(rows.get(line)).flatMap(Listings.Row::code);
    }

    /** The executed lines, their neighbours in the method and its declaration, by number and without their margin. */
    private static Map<Integer, String> of(String className, String method, Stream<Integer> lines, SourceText text) {
        String name = method.equals("<init>")
                ? className.replaceFirst(".*[.$]", "")
                : method.replaceFirst("(?<=.)[$-].*", "");
        Pattern declaration = Pattern.compile("\\b" + Pattern.quote(name) + "`?\\s*\\(");
        Map<Integer, String> shown = new TreeMap<>();
        lines.filter(line -> line <= text.lines().size()).forEach(line -> {
            int first = start(text, line, declaration);
            IntStream near = IntStream.rangeClosed(
                    Math.max(first, line - CONTEXT_LINES), Math.min(end(text, first, line), line + CONTEXT_LINES));
            IntStream.concat(IntStream.of(first), near)
                    .forEach(number -> shown.put(number, expanded(text.line(number))));
        });
        int margin = shown.values().stream()
                .filter(code -> !code.isBlank())
                .mapToInt(MethodExcerpt::indent)
                .min()
                .orElse(0);
        shown.replaceAll((_, code) -> code.isBlank() ? "" : code.substring(margin));
        return shown;
    }

    /** The outermost enclosing line that names the method, or else the line itself. */
    private static int start(SourceText text, int line, Pattern declaration) {
        int first = line;
        int depth = depth(text.line(line));
        for (int above = line - 1; above > 0; above--) {
            if (depth(text.line(above)) < depth) {
                depth = depth(text.line(above));
                first = declaration.matcher(text.line(above)).find() ? above : first;
            }
        }
        return first;
    }

    private static int end(SourceText text, int first, int line) {
        int last = line;
        for (int below = line + 1;
                below <= text.lines().size() && depth(text.line(below)) > depth(text.line(first));
                below++) {
            last = depth(text.line(below)) == Integer.MAX_VALUE ? last : below;
        }
        return last;
    }

    /** A leading bracket belongs to the block above it, and blank lines and comments end no block. */
    private static int depth(String line) {
        String code = line.strip();
        return code.isEmpty() || code.startsWith("//")
                ? Integer.MAX_VALUE
                : indent(expanded(line)) + ("{})".indexOf(code.charAt(0)) < 0 ? 0 : 1);
    }

    private static int indent(String line) {
        return line.length() - line.stripLeading().length();
    }

    private static String expanded(String line) {
        return line.replace("\t", "    ");
    }
}
