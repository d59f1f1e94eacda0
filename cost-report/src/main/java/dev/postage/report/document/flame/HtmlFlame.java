package dev.postage.report.document.flame;

import dev.postage.report.document.text.Resources;
import dev.postage.report.document.text.XmlEscaper;
import java.io.IOException;
import java.io.Writer;

/** Writes a flame graph as one interactive HTML page, with the script, the style and the data inlined. */
final class HtmlFlame {
    private HtmlFlame() {}

    static void write(FlameGraph graph, Writer out) throws IOException {
        String page = Resources.text(FlameGraph.class, "flame.html");
        int at = 0;
        for (int start = page.indexOf("{{"); start >= 0; start = page.indexOf("{{", at)) {
            int end = page.indexOf("}}", start);
            out.write(page, at, start - at);
            part(page.substring(start + 2, end), graph, out);
            at = end + 2;
        }
        out.write(page, at, page.length() - at);
    }

    private static void part(String name, FlameGraph graph, Writer out) throws IOException {
        switch (name) {
            case "title" -> out.write(XmlEscaper.escaped(graph.title()));
            case "scenario" -> out.write(XmlEscaper.escaped(graph.caption().scenario()));
            case "facts" -> out.write(XmlEscaper.escaped(graph.subtitle()));
            case "notes" -> {
                for (String note : graph.caption().notes()) {
                    out.write("<li>" + XmlEscaper.escaped(note) + "</li>");
                }
            }
            case "colours" -> out.write(colours());
            case "data" -> FlameDataWriter.write(graph, out);
            default -> out.write(Resources.text(FlameGraph.class, name));
        }
    }

    private static String colours() {
        return ":root {\n" + FrameColour.declarations(false, HtmlFlame::declaration)
                + "}\n@media (prefers-color-scheme: dark) {\n:root:not(.paper) {\n"
                + FrameColour.declarations(true, HtmlFlame::declaration) + "}\n}";
    }

    private static String declaration(String name, String colour) {
        return "  --" + name + ": " + colour + ";\n";
    }
}
