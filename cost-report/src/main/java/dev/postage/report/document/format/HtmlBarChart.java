package dev.postage.report.document.format;

import dev.postage.report.document.layout.Block;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** Prints stacked bars, each with a legend that repeats its numbers as text. */
final class HtmlBarChart {
    /** How many {@code owner} colours the style sheet defines. */
    private static final int COLOURS = 8;

    private HtmlBarChart() {}

    static Html of(Block.BarChart chart) {
        BigDecimal longest = chart.bars().stream().map(HtmlBarChart::length).reduce(BigDecimal.ZERO, BigDecimal::max);
        return Html.text(chart.title())
                .inBlock("h4")
                .then(Html.each(chart.bars(), bar -> bar(bar, chart.sharedScale() ? longest : length(bar))))
                .inBlock("div class=\"panel\"");
    }

    private static Html bar(Block.Bar bar, BigDecimal fullWidth) {
        Html drawn = Html.EMPTY;
        Html legend = Html.EMPTY;
        for (int i = 0; i < bar.segments().size(); i++) {
            Block.Segment segment = bar.segments().get(i);
            if (segment.size().signum() != 0) {
                String swatch = "i class=\"owner" + i % COLOURS + "\"";
                drawn = drawn.then(Html.EMPTY.in(swatch + " style=\"width:" + percent(segment, fullWidth) + "%\""));
                Html value = Html.text(segment.value()).in("b");
                legend = legend.then(Html.EMPTY
                        .in(swatch)
                        .then(Html.text(segment.name() + " "))
                        .then(value)
                        .in("li"));
            }
        }
        return Html.text(bar.name())
                .in("span class=\"name\"")
                .then(Html.text(bar.total()).in("strong"))
                .in("p class=\"total\"")
                .then(drawn.in("div class=\"bar\" aria-hidden=\"true\""))
                .then(legend.in("ul class=\"owners\""))
                .inBlock("div class=\"payer\"");
    }

    private static String percent(Block.Segment segment, BigDecimal fullWidth) {
        return fullWidth.signum() == 0
                ? "0"
                : length(segment)
                        .movePointRight(2)
                        .divide(fullWidth, 2, RoundingMode.DOWN)
                        .toPlainString();
    }

    private static BigDecimal length(Block.Bar bar) {
        return bar.segments().stream().map(HtmlBarChart::length).reduce(BigDecimal.ZERO, BigDecimal::add);
    }

    private static BigDecimal length(Block.Segment segment) {
        return segment.size().max(BigDecimal.ZERO);
    }
}
