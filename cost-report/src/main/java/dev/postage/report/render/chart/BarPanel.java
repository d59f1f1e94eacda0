package dev.postage.report.render.chart;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument.Entry;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.XmlEscaper;
import java.util.List;
import java.util.Optional;

/**
 * The bars of one report: instructions as their height, objects below, in the colour of what has changed since the one before.
 *
 * @param name above them
 * @param entries from left to right
 * @param x of the left edge, in pixels
 * @param y of the upper edge
 */
record BarPanel(String name, List<Entry> entries, int x, int y) {
    static final int HEIGHT = 176;
    private static final int BARS = 84;
    private static final int WIDEST = 88;
    private static final int GAP = 8;
    private static final int LEAST = 2;

    /** In per mille: what is below is no step that one would look for. */
    private static final long NOTABLE = 5;

    void draw(StringBuilder out) {
        out.append("<text class=\"name\" x=\"" + x + "\" y=\"" + (y + 18) + "\">" + XmlEscaper.escaped(name)
                + "</text>\n");
        long highest = entries.stream()
                .filter(Measured.class::isInstance)
                .mapToLong(entry -> perThousand(instructions((Measured) entry)))
                .max()
                .orElse(1);
        int ground = y + 40 + BARS;
        int width = Math.min(WIDEST, (CostChart.WIDTH - 2 * x) / Math.max(1, entries.size()));
        Optional<Amount> before = Optional.empty();
        int left = x;
        for (Entry entry : entries) {
            int middle = left + (width - GAP) / 2;
            if (entry instanceof Measured measured) {
                Amount now = instructions(measured);
                int height = (int) Math.max(LEAST, BARS * perThousand(now) / Math.max(1, highest));
                out.append("<rect class=\"" + colour(before, now) + "\" x=\"" + left + "\" y=\"" + (ground - height)
                        + "\" width=\"" + (width - GAP) + "\" height=\"" + height + "\" rx=\"2\"/>\n");
                text(
                        out,
                        "",
                        middle,
                        ground - height - 5,
                        (measured.certainty().exact() || ExactnessFormatter.isFromOneJvm(measured) ? "" : "\u2248 ")
                                + Numbers.perMessage(now));
                text(out, "faint", middle, ground + 30, objects(measured));
                before = Optional.of(now);
            } else {
                text(out, "faint", middle, ground - 5, "does not run");
            }
            text(out, "", middle, ground + 16, entry.name());
            left += width;
        }
        out.append("<line class=\"line\" x1=\"" + x + "\" x2=\"" + (CostChart.WIDTH - x) + "\" y1=\"" + ground
                + "\" y2=\"" + ground + "\"/>\n");
    }

    private static Amount instructions(Measured measured) {
        return measured.steady().of(Metric.INSTRUCTIONS);
    }

    /** Per thousand messages, which is whole enough for a picture. */
    private static long perThousand(Amount amount) {
        return Math.max(0, amount.difference() * 1_000 / amount.messages());
    }

    private static String colour(Optional<Amount> before, Amount now) {
        if (before.isEmpty()) {
            return "same";
        }
        long was = perThousand(before.get());
        long more = perThousand(now) - was;
        if (Math.abs(more) * 1_000 < NOTABLE * Math.max(1, was)) {
            return "same";
        }
        return more > 0 ? "more" : "less";
    }

    private static String objects(Measured measured) {
        return Numbers.perMessage(measured.steady().of(Metric.BLOCKS)).replaceAll("\\.0+$", "") + " obj";
    }

    private static void text(StringBuilder out, String style, int middle, int y, String text) {
        out.append("<text " + (style.isEmpty() ? "" : "class=\"" + style + "\" ") + "text-anchor=\"middle\" x=\""
                + middle + "\" y=\"" + y + "\">" + XmlEscaper.escaped(text) + "</text>\n");
    }
}
