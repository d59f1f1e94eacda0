package dev.postage.report.document.flame;

import dev.postage.report.document.text.Resources;
import dev.postage.report.document.text.XmlEscaper;
import java.io.IOException;
import java.io.Writer;

/**
 * Writes a flame graph as a static SVG. Each frame has its full name and its numbers as a title, which browsers show as a
 * tooltip and screen readers read out.
 */
final class SvgFlame {
    /** In tenths of a pixel, like all widths here. */
    private static final int WIDTH = 12_000;

    private static final int NARROWEST = 5;
    private static final int ROW = 18;
    private static final int HEAD = 78;
    private static final int MARGIN = 12;
    private static final int LETTER = 67;

    private final FlameGraph graph;
    private final Frames frames;
    private final FrameLayout layout;
    private final FrameStyles styles;
    private final FrameFormatter formatter;
    private final long all;
    private final Writer out;

    private SvgFlame(FlameGraph graph, Writer out) {
        this.graph = graph;
        this.out = out;
        frames = Frames.of(graph);
        layout = new FrameLayout(frames);
        styles = new FrameStyles(graph, frames, layout);
        formatter = new FrameFormatter(graph);
        all = graph.metric().of(graph.tree().total());
    }

    static void write(FlameGraph graph, Writer out) throws IOException {
        new SvgFlame(graph, out).write();
    }

    private void write() throws IOException {

        int rows = 0;
        int hidden = 0;
        for (int i = 0; i < frames.size(); i++) {

            rows = isVisible(i) ? Math.max(rows, frames.depth(i) + 1) : rows;
            hidden += isVisible(i) ? 0 : 1;
        }
        int height = HEAD + rows * ROW + MARGIN;
        begin(height);
        head(hidden);
        for (int i = 0; i < frames.size(); i++) {
            if (isVisible(i)) {
                frame(i, height - MARGIN - (frames.depth(i) + 1) * ROW);
            }
        }
        out.write("</svg>\n");
    }

    private boolean isVisible(int frame) {
        return isVisible(layout, frame);
    }

    static boolean isVisible(FrameLayout layout, int frame) {
        return layout.right(frame, WIDTH) - layout.left(frame, WIDTH) >= NARROWEST;
    }

    private void begin(int height) throws IOException {
        int width = WIDTH / 10 + 2 * MARGIN;
        out.write("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + width + " " + height + "\" width=\""
                + width + "\" height=\"" + height + "\" role=\"img\">\n<title>" + XmlEscaper.escaped(graph.title())
                + "</title>\n<style>\n" + Resources.text(FlameGraph.class, "svg.css")
                + FrameColour.declarations(false, SvgFlame::rule)
                + "@media (prefers-color-scheme: dark) {\n" + FrameColour.declarations(true, SvgFlame::rule)
                + "}\n</style>\n<rect class=\"page\" width=\"100%\" height=\"100%\"/>\n");
    }

    private static String rule(String name, String colour) {
        return "." + name + " { fill: " + colour + " }\n";
    }

    private void head(int hidden) throws IOException {
        text("name", MARGIN, 26, graph.caption().scenario());
        long totalBefore = graph.comparison()
                .map(both -> graph.metric().of(both.earlier().total()))
                .orElse(0L);
        String left = hidden == 0 ? "" : "; " + hidden + " frames are too narrow to show";
        text("facts", MARGIN, 44, graph.subtitle() + "; " + formatter.numbers(all, totalBefore, 0) + left);
        int x = MARGIN;
        for (FrameStyle style : styles.legend()) {
            out.write("<rect class=\"" + style.colour().label() + "\" x=\"" + x
                    + "\" y=\"54\" width=\"16\" height=\"15\" rx=\"2\"/>");
            text("ink mark", x + 8, 65, style.mark());
            text("facts", x + 21, 66, style.label());
            x += 42 + style.label().length() * 13 / 2;
        }
    }

    private void frame(int i, int top) throws IOException {
        int left = layout.left(i, WIDTH);
        int width = layout.right(i, WIDTH) - left;
        FrameStyle style = styles.of(i);
        String numbers = (style.label().isEmpty() ? "" : style.label() + "; ")
                + formatter.numbers(layout.total(i), layout.totalBefore(i), all);
        out.write("<g><title>" + XmlEscaper.escaped(FrameFormatter.name(frames.method(i))) + "\n"
                + XmlEscaper.escaped(numbers)
                + "</title><rect class=\""
                + style.colour().label() + "\" x=\""
                + pixels(left + MARGIN * 10) + "\" y=\"" + top + "\" width=\""
                + pixels(width > 30 ? width - 8 : width) + "\" height=\"" + (ROW - 1) + "\"/>");
        String name = FrameFormatter.shortName(frames.method(i));
        String fitting = fitting(style.mark().isEmpty() ? "" : style.mark() + " ", name, (width - 80) / LETTER);
        if (!fitting.isEmpty()) {
            text("ink", left / 10 + MARGIN + 4, top + 13, fitting);
        }
        out.write("</g>\n");
    }

    private void text(String style, int x, int y, String text) throws IOException {
        out.write("<text class=\"" + style + "\" x=\"" + x + "\" y=\"" + y + "\">" + XmlEscaper.escaped(text)
                + "</text>");
    }

    private static String pixels(int tenths) {
        return tenths / 10 + "." + tenths % 10;
    }

    /** A narrow frame drops the mark and the class before any of the method's name. */
    private static String fitting(String mark, String name, int letters) {
        String whole = mark + name;
        String text = whole.codePointCount(0, whole.length()) <= letters || name.contains(" ")
                ? whole
                : name.substring(name.lastIndexOf('.') + 1);
        if (text.codePointCount(0, text.length()) <= letters) {
            return text;
        }
        return letters < 4 ? "" : text.substring(0, text.offsetByCodePoints(0, letters - 1)) + "\u2026";
    }
}
