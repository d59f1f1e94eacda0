package dev.postage.report.baseline.legacy;

import dev.postage.report.baseline.syntax.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Converts call tree files of versions 1 to 3 into version 4, which only adds an optional line. Versions 1 and 2 don't
 * name their columns, and version 1 need not end with the number of its paths.
 */
public final class LegacyCallTrees {
    /** The version, scenario, messages, unit and JDK. */
    private static final int HEADER_LINES = 5;

    /** Ends with a whole method descriptor, or with the escape for none. */
    private static final Pattern WHOLE_PATH = Pattern.compile(".* (\\\\e|\\(.*\\)\\[*([VZBCSIJFD]|L[^;]+;))");

    private LegacyCallTrees() {}

    /**
     * A file in the current version.
     *
     * @param ended false if the last line was added here, so that nothing shows whether paths were cut off
     */
    public record Upgraded(List<Line> lines, boolean ended) {}

    /**
     * The same content in version 4. The text of any other version is only split into lines.
     *
     * @throws dev.postage.report.baseline.syntax.SyntaxException if a file of version 1 stops inside a path
     */
    public static Upgraded upgrade(String text) {
        List<Line> lines = new ArrayList<>(Line.split(text));
        lines.removeIf(Line::isComment);
        String version = lines.isEmpty() ? "" : lines.getFirst().text();
        if (version.matches("call-tree-version [123]")) {
            lines.set(0, lines.getFirst().with("call-tree-version 4"));
        }
        if (!version.matches("call-tree-version [12]")) {
            return new Upgraded(lines, true);
        }
        Line last = lines.getLast();
        boolean ended = version.endsWith("2") || last.text().startsWith("end ");
        if (!ended) {
            int paths = lines.size() - HEADER_LINES;
            if (paths > 0
                    && !text.endsWith("\n")
                    && !WHOLE_PATH.matcher(last.text()).matches()) {
                throw last.damaged("the file ends in the middle of a path");
            }
            lines.add(last.with("end " + paths));
        }

        lines.add(1, lines.getFirst().with(LegacyBaselines.COLUMNS));
        return new Upgraded(lines, ended);
    }
}
