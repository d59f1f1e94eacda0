package dev.postage.report.render.chart;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.XmlEscaper;
import java.util.Map;

/** Bars for what a message costs, one report above the other, as a picture that needs neither script nor network. */
public final class CostChart {
    static final int WIDTH = 1_000;
    private static final int MARGIN = 24;
    private static final int HEAD = 56;

    private CostChart() {}

    /**
     * Draws it; the same reports give the same text.
     *
     * @param title above all
     * @param reports in their order, by what stands above each; its scenarios stand side by side
     */
    public static String svg(String title, Map<String, ReportDocument> reports) {
        int height = HEAD + reports.size() * BarPanel.HEIGHT + MARGIN;
        StringBuilder out = new StringBuilder("<svg xmlns=\"http://www.w3.org/2000/svg\" viewBox=\"0 0 " + WIDTH + " "
                + height + "\" width=\"" + WIDTH + "\" height=\"" + height + "\" role=\"img\">\n<title>"
                + XmlEscaper.escaped(title) + "</title>\n" + STYLE
                + "<rect class=\"page\" width=\"100%\" height=\"100%\" rx=\"8\"/>\n");
        out.append("<text class=\"title\" x=\"" + MARGIN + "\" y=\"36\">" + XmlEscaper.escaped(title) + "</text>\n");
        int y = HEAD;
        for (Map.Entry<String, ReportDocument> report : reports.entrySet()) {
            new BarPanel(report.getKey(), report.getValue().scenarios(), MARGIN, y).draw(out);
            y += BarPanel.HEIGHT;
        }
        return out.append("</svg>\n").toString();
    }

    private static final String STYLE = """
            <style>
            text { font-family: system-ui, sans-serif; font-size: 12px; fill: #24292f }
            .title { font-size: 20px; font-weight: 600 }
            .name { font-size: 15px; font-weight: 600 }
            .faint { fill: #57606a; font-size: 11px }
            .page { fill: #ffffff; stroke: #d0d7de }
            .same { fill: #8c959f }
            .more { fill: #d1690e }
            .less { fill: #1a7f5a }
            .line { stroke: #d0d7de }
            @media (prefers-color-scheme: dark) {
            text { fill: #e6edf3 }
            .faint { fill: #9198a1 }
            .page { fill: #0d1117; stroke: #30363d }
            .same { fill: #6e7681 }
            .more { fill: #f0883e }
            .less { fill: #3fb68b }
            .line { stroke: #30363d }
            }
            </style>
            """;
}
