package dev.postage.report.baseline;

import dev.postage.report.baseline.syntax.Line;
import java.util.List;

/** The two lines that begin a baseline or call tree file: its kind and version, then its {@link Columns}. */
final class Header {
    static final int LINES = 2;

    private Header() {}

    /** @param version the first line, such as {@code baseline-version 4} */
    static String text(String version) {
        return version + "\n" + Columns.STANDARD.line() + "\n";
    }

    /** Checks that the lines begin with this version, and returns their columns. */
    static Columns read(List<Line> lines, String version) {
        Line first = lines.isEmpty() ? new Line(1, "") : lines.get(0);
        if (!first.text().equals(version)) {
            String problem = "expected '" + version + "' or an earlier version but found "
                    + (lines.isEmpty() ? "an empty file" : Line.quote(first.text()));
            boolean sameKind = first.text().matches(version.replaceFirst("[0-9]+$", "[0-9]+"));
            throw sameKind ? first.unsupported(problem) : first.damaged(problem);
        }
        if (lines.size() < LINES) {
            throw first.damaged("the file ends after its version");
        }
        return Columns.parse(lines.get(1));
    }
}
