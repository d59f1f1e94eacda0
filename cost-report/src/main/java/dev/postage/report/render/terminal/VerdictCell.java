package dev.postage.report.render.terminal;

import dev.postage.report.document.Measured;
import dev.postage.report.render.text.UncheckedLimits;
import dev.postage.report.render.text.VerdictFormatter;

/** A verdict in its colour. */
final class VerdictCell {
    private VerdictCell() {}

    static Cell of(Measured measured) {
        return Cell.left(VerdictFormatter.of(measured))
                .styled(
                        switch (measured.verdict()) {
                            case PASS -> UncheckedLimits.nothingChecked(measured) ? Style.DOUBTFUL : Style.GOOD;
                            case IMPROVED -> Style.BETTER;
                            case BREACH -> Style.BAD;
                            default -> Style.DOUBTFUL;
                        });
    }
}
