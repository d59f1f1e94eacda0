package dev.postage.report.document.format;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.text.ExactnessFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.XmlEscaper;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import java.util.List;
import java.util.Optional;

/**
 * One row of bars, with a bar for each scenario of a report. Its colour says whether the cost rose or fell against the bar
 * to its left.
 *
 * @param title shown above the bars
 * @param entries from left to right
 * @param metric what the height of a bar shows
 */
record BarPanel(String title, List<Result.Entry> entries, MetricId metric) {
    /** In pixels, like all sizes here. */
    static final int HEIGHT = 176;

    private static final int MAX_BAR_HEIGHT = 84;
    private static final int MIN_BAR_HEIGHT = 2;
    private static final int MAX_COLUMN_WIDTH = 88;
    private static final int GAP = 8;

    /** A smaller change is drawn as no change. */
    private static final long NOTABLE_PER_MILLE = 5;

    /** The smallest change that is drawn in the time estimate, in which a few percent mean nothing. */
    private static final long NOTABLE_TIME_PER_MILLE = 100;

    /** Draws the panel with its upper left corner at x and y. */
    void draw(StringBuilder out, int x, int y) {
        out.append("<text class=\"name\" x=\"" + x + "\" y=\"" + (y + 18) + "\">" + XmlEscaper.escaped(title)
                + "</text>\n");
        long highest = entries.stream()
                .flatMap(entry -> cost(entry).stream())
                .mapToLong(BarPanel::perThousand)
                .max()
                .orElse(1);
        int ground = y + 40 + MAX_BAR_HEIGHT;
        int width = Math.min(MAX_COLUMN_WIDTH, (CostChart.WIDTH - 2 * x) / Math.max(1, entries.size()));
        Optional<Amount> before = Optional.empty();
        int left = x;
        for (Result.Entry entry : entries) {
            int middle = left + (width - GAP) / 2;
            if (entry instanceof Measured measured && cost(entry).isPresent()) {
                Amount now = measured.steady().of(metric);
                int height = (int) Math.max(MIN_BAR_HEIGHT, MAX_BAR_HEIGHT * perThousand(now) / Math.max(1, highest));
                out.append("<rect class=\"" + colour(before, now) + "\" x=\"" + left + "\" y=\"" + (ground - height)
                        + "\" width=\"" + (width - GAP) + "\" height=\"" + height + "\" rx=\"2\"/>\n");
                boolean repeatable = measured.certainty().exact() || ExactnessFormatter.isFromOneJvm(measured);
                String about = repeatable && !metric.type().isTime() ? "" : "\u2248 ";
                text(out, "", middle, ground - height - 5, about + MetricWords.value(metric, now));
                if (metric == Metric.INSTRUCTIONS) {
                    text(out, "faint", middle, ground + 30, objects(measured));
                }
                before = Optional.of(now);
            } else {
                text(out, "faint", middle, ground - 5, entry instanceof Measured ? "not measured" : "does not run");
            }
            text(out, "", middle, ground + 16, entry.name());
            left += width;
        }
        out.append("<line class=\"line\" x1=\"" + x + "\" x2=\"" + (CostChart.WIDTH - x) + "\" y1=\"" + ground
                + "\" y2=\"" + ground + "\"/>\n");
    }

    private Optional<Amount> cost(Result.Entry entry) {
        return entry instanceof Measured measured && measured.steady().has(metric)
                ? Optional.of(measured.steady().of(metric))
                : Optional.empty();
    }

    /** The cost of a thousand messages, which is precise enough for a picture. */
    private static long perThousand(Amount amount) {
        return Math.max(0, amount.difference() * 1_000 / amount.messages());
    }

    private String colour(Optional<Amount> before, Amount now) {
        long was = perThousand(before.orElse(now));
        long more = perThousand(now) - was;
        long notable = metric.type().isTime() ? NOTABLE_TIME_PER_MILLE : NOTABLE_PER_MILLE;
        if (Math.abs(more) * 1_000 < notable * Math.max(1, was)) {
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
