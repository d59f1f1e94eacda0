package dev.postage.report.document.format;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.layout.Page;
import dev.postage.report.document.layout.Prominence.Display;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.ReportSections;
import dev.postage.report.document.section.comparison.HistorySection;
import dev.postage.report.document.text.PlainText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Renders reports for a pull request: the verdict, the findings, and the rest in folds. Results end with a line feed. */
public final class MarkdownReport {
    /** The size limit in bytes of UTF-8. GitHub allows 65,536 characters in a comment and 1 MiB in a job summary. */
    public static final int MOST_BYTES = 65_000;

    /** Room for the heading, for the exit code and for the line that names the omitted sections. */
    private static final int RESERVED_BYTES = 1_500;

    /** From the one that omits nothing to the one that shows only the first entry of each list. */
    private static final List<MarkdownWriter> WRITERS = List.of(
            new MarkdownWriter(false),
            new MarkdownWriter(true),
            new MarkdownWriter(true, 10),
            new MarkdownWriter(true, 3),
            new MarkdownWriter(true, 1));

    private MarkdownReport() {}

    /**
     * Renders the report. If it would exceed {@link #MOST_BYTES}, long tables and lists are cut until the sections outside the folds fit. Sections that still do not
     * fit are omitted, and the last line names them.
     */
    public static String render(ReportDocument report) {
        Page page = ReportSections.page(report, scenario -> List.of());
        List<Section> open = shown(page).stream()
                .filter(section -> section.prominence().inMarkdown() == Display.OPEN)
                .toList();
        if (fits(shown(page), WRITERS.get(0))) {
            return write(page, WRITERS.get(0));
        }
        return write(
                page,
                WRITERS.stream()
                        .skip(1)
                        .filter(writer -> fits(open, writer))
                        .findFirst()
                        .orElse(WRITERS.get(WRITERS.size() - 1)));
    }

    private static boolean fits(List<Section> sections, MarkdownWriter writer) {
        long left = MOST_BYTES - RESERVED_BYTES;
        for (int i = 0; i < sections.size() && left >= 0; i++) {
            left -= 1 + bytes(writer.section(sections.get(i)));
        }
        return left >= 0;
    }

    /** A table with one row for each release of a library, then the other metrics. The releases are the document's scenarios. */
    public static String history(String library, ReportDocument releases) {
        Table table = HistorySection.table(Text.code(library), releases);
        return WRITERS.stream()
                        .map(writer -> writer.block(table))
                        .filter(text -> bytes(text) <= MOST_BYTES - RESERVED_BYTES)
                        .findFirst()
                        .orElse("")
                + HistorySection.otherMetrics(releases)
                        .map(sentence -> "\n" + MarkdownEscaper.text(sentence) + "\n")
                        .orElse("");
    }

    private static String write(Page page, MarkdownWriter writer) {
        StringBuilder out = new StringBuilder("### " + sign(page.tone()) + " Postage, " + page.summary() + "\n");
        List<String> omitted = new ArrayList<>();
        StringBuilder details = new StringBuilder();
        int left = MOST_BYTES - RESERVED_BYTES;
        for (Section section : shown(page)) {
            String text = "\n" + writer.section(section);
            if (bytes(text) <= left) {
                left -= bytes(text);
                (section.prominence().inMarkdown() == Display.FOLDED ? details : out).append(text);
            } else {
                omitted.add(MarkdownEscaper.text(section.title().plain()));
            }
        }
        if (!details.isEmpty()) {
            out.append('\n').append(MarkdownWriter.fold("Details", details.substring(1)));
        }
        out.append("\n<sub>Exit code ").append(page.exitCode()).append("</sub>\n");
        if (!omitted.isEmpty()) {
            out.append("\nOmitted to fit GitHub's size limit: ")
                    .append(PlainText.shortened(String.join("; ", omitted), RESERVED_BYTES / 8))
                    .append(". The command's --verbose output and JSON have everything.\n");
        }
        return out.toString();
    }

    private static List<Section> shown(Page page) {
        return page.sections().stream()
                .filter(section -> section.prominence().inMarkdown() != Display.HIDDEN)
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
