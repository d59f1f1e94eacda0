package dev.postage.report.baseline.legacy;

import dev.postage.report.baseline.syntax.Line;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts baselines of versions 1 to 3, and the first format of {@code postage read}, into version 4.
 * Version 3 differs only in what it does not state: its columns
 * and its default limits.
 */
public final class LegacyBaselines {
    static final String COLUMNS = "columns instructions blocks bytes";

    private LegacyBaselines() {}

    /**
     * The same content in version 4, without comments. A file of any other version only loses its comments.
     *
     * @param file all lines of the file
     * @throws dev.postage.report.baseline.syntax.SyntaxException if a line cannot be converted
     */
    public static List<Line> upgrade(List<Line> file) {
        List<Line> lines = file.stream().filter(line -> !line.isComment()).toList();
        if (lines.isEmpty()) {
            return lines;
        }
        Line version = lines.getFirst();
        List<Line> body = lines.subList(1, lines.size());
        return switch (version.text()) {
            case "baseline-version 1", "baseline-version 2" -> fromVersion3(version, FlatBaseline.toVersion3(body));
            case "baseline-version 3" -> fromVersion3(version, body);
            case LegacySuiteBaselines.VERSION ->
                LegacySuiteBaselines.toVersion4(version, file.subList(file.indexOf(version) + 1, file.size()));
            default -> lines;
        };
    }

    private static List<Line> fromVersion3(Line version, List<Line> body) {
        List<Line> lines = new ArrayList<>(List.of(
                version.with("baseline-version 4"),
                version.with(COLUMNS),
                version.with("all scenarios"),
                version.with("  limits"),
                version.with("  condition program.savedBy an earlier release")));
        lines.addAll(body);
        return lines;
    }
}
