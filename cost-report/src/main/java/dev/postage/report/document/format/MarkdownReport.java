package dev.postage.report.document.format;

import dev.postage.report.document.format.MarkdownWriter.Abridged;
import dev.postage.report.document.layout.Page;
import dev.postage.report.document.layout.Prominence.Display;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.ReportSections;
import dev.postage.report.document.section.comparison.HistorySection;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Result;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Renders reports for a pull request: the verdict, the findings, and the rest in folds. Results end with a line feed. */
public final class MarkdownReport {
    /** The size limit in bytes of UTF-8. GitHub allows 65,536 characters in a comment and 1 MiB in a job summary. */
    public static final int MOST_BYTES = 65_000;

    /** The size that a comment aims at, in bytes, for a harmless change. */
    private static final int HARMLESS_BYTES = 2_000;

    /**
     * The size that a comment aims at, in bytes, for each cause of a failure, and for any other comparison of two
     * sides.
     */
    private static final int BYTES_PER_CAUSE = 6_000;

    /** Room for the exit code, and for the line that names the omitted sections. */
    private static final int RESERVED_BYTES = 400;

    /** From the one that omits nothing to the one that shows only the first entry of each list. */
    private static final List<MarkdownWriter> WRITERS = List.of(
            new MarkdownWriter(Abridged.NONE),
            new MarkdownWriter(Abridged.BROKEN_LIMITS),
            new MarkdownWriter(Abridged.ALL),
            new MarkdownWriter(Abridged.ALL, 10),
            new MarkdownWriter(Abridged.ALL, 3),
            new MarkdownWriter(Abridged.ALL, 1));

    /** For a harmless change, of which a reviewer reads little more than the verdict. */
    private static final List<MarkdownWriter> SHORT_WRITERS =
            List.of(new MarkdownWriter(Abridged.NONE, 3), new MarkdownWriter(Abridged.ALL, 3));

    private MarkdownReport() {}

    /**
     * Renders the report. Long tables and lists are cut until the sections outside the folds fit the size that the
     * result calls for. Folds that do not fit are omitted, and the last line names them.
     */
    public static String render(Result report) {
        Page page = ReportSections.forComment(report);
        boolean harmless = ReportSections.isHarmless(report);
        List<Section> open = shown(page, Display.OPEN).stream()
                .map(section -> harmless ? section.withoutNeedlessTitle() : section)
                .toList();
        List<Section> folded = harmless ? List.of() : shown(page, Display.FOLDED);
        int size = harmless ? HARMLESS_BYTES : size(report);
        List<String> omitted = new ArrayList<>();
        String heading = heading(page);
        int used = RESERVED_BYTES + bytes(heading);
        // the first few tests show a cause as well as all of them do
        List<MarkdownWriter> writers = harmless
                ? SHORT_WRITERS
                : WRITERS.subList(ReportSections.comparesCommits(report) ? 1 : 0, WRITERS.size());
        String start = write(open, writerFor(writers, open, size - used), MOST_BYTES - used, omitted);
        int left = size - used - bytes(start);
        String details = write(
                folded,
                fits(folded, writers.getFirst(), left) ? writers.getFirst() : new MarkdownWriter(Abridged.ALL),
                left,
                omitted);
        return heading
                + start
                + (details.isEmpty() || folded.size() == 1
                        ? details
                        : "\n" + MarkdownWriter.fold("Details", details.substring(1)))
                + footer(page, omitted);
    }

    private static String heading(Page page) {
        return "### " + sign(page.verdict().tone()) + " "
                + MarkdownWriter.inline(page.verdict().in(Tone.PLAIN)) + "\n\n"
                + (page.guidance().parts().isEmpty()
                        ? ""
                        : MarkdownEscaper.text(String.join(" ", page.guidance().parts())) + "<br>")
                + "<sub>Postage, " + page.summary() + "</sub>\n";
    }

    private static int size(Result report) {
        long causes =
                Math.max(ReportSections.failures(report), report.differences().isPresent() ? 1 : 0);
        return (int) (causes == 0 ? MOST_BYTES : Math.min(MOST_BYTES, causes * BYTES_PER_CAUSE));
    }

    private static boolean fits(List<Section> sections, MarkdownWriter writer, long room) {
        long left = room;
        for (int i = 0; i < sections.size() && left >= 0; i++) {
            left -= 1 + bytes(writer.section(sections.get(i)));
        }
        return left >= 0;
    }

    /** A table with one row for each release of a library, then the other metrics. The releases are the document's scenarios. */
    public static String history(String library, Result releases) {
        Table table = HistorySection.table(Text.code(library), releases);
        return WRITERS.stream()
                        .map(writer -> writer.block(table))
                        .filter(text -> bytes(text) <= MOST_BYTES - 4 * RESERVED_BYTES)
                        .findFirst()
                        .orElse("")
                + HistorySection.otherMetrics(releases)
                        .map(sentence -> "\n" + MarkdownEscaper.text(sentence) + "\n")
                        .orElse("");
    }

    private static MarkdownWriter writerFor(List<MarkdownWriter> writers, List<Section> sections, int room) {
        return writers.stream()
                .filter(writer -> fits(sections, writer, room))
                .findFirst()
                .orElse(WRITERS.getLast());
    }

    /** Writes the sections that fit into {@code room} bytes, and adds the titles of the others to a list. */
    private static String write(List<Section> sections, MarkdownWriter writer, int room, List<String> omitted) {
        StringBuilder out = new StringBuilder();
        int left = room;
        for (Section section : sections) {
            String text = "\n" + writer.section(section);
            if (bytes(text) <= left) {
                left -= bytes(text);
                out.append(text);
            } else {
                omitted.add(MarkdownEscaper.text(section.title().plain()));
            }
        }
        return out.toString();
    }

    /**
     * The sign in the heading distinguishes a pass from a failure, but does not show whether a warning ends with exit
     * code 0.
     */
    private static String footer(Page page, List<String> omitted) {
        List<String> sentences = new ArrayList<>();
        if (page.exitCode() != 0 && page.verdict().tone() != Tone.BAD) {
            sentences.add("Exit code " + page.exitCode() + ".");
        }
        if (!omitted.isEmpty()) {
            String titles = PlainText.abridged(omitted, "; ", 2, "section");
            sentences.add("Left out for brevity: "
                    + (bytes(titles) < RESERVED_BYTES / 2 ? titles : PlainText.counted(omitted.size(), "section"))
                    + ". The HTML page and --verbose have everything.");
        }
        return sentences.isEmpty() ? "" : "\n<sub>" + String.join(" ", sentences) + "</sub>\n";
    }

    private static List<Section> shown(Page page, Display display) {
        return page.sections().stream()
                .filter(section -> section.prominence().inMarkdown() == display)
                .toList();
    }

    private static String sign(Tone tone) {
        return switch (tone) {
            case BAD -> "\u274c";
            case WARNING -> "\u26a0\ufe0f";
            case GOOD, IMPROVED -> "\u2705";
            default -> "\u2139\ufe0f";
        };
    }

    private static int bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
