package dev.postage.report.baseline;

import static dev.postage.report.runs.NoiseThresholds.BACKGROUND_GROWTH_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.BACKGROUND_SHARE_DIVISOR;
import static dev.postage.report.runs.NoiseThresholds.BACKGROUND_SPREAD_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.DOMINANT_BACKGROUND_FACTOR;
import static dev.postage.report.runs.NoiseThresholds.HOUSEKEEPING_DIVISOR;

import dev.postage.report.cost.BackgroundCost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;

/** Compares the work of the uncounted threads in two entries, both of which have this metric of {@link BackgroundCost}. */
public record BackgroundChange(Recorded before, Recorded now, Measure measure) {
    /** Whether a report has to mention growth. That takes less evidence than a failure or a change to the baseline. */
    public boolean isNotable() {
        if (!measure.id().equals(BackgroundCost.METRIC)) {
            // smaller growth shows in the instructions
            long noise = Noise.over(now.figures().messages(), measure.id());
            return isCertain() || (dwarfsEarlierCost() && median(now) > noise);
        }
        return exceeds(highest(before) + counted(before) / BACKGROUND_SHARE_DIVISOR)
                || dwarfsEarlierCost()
                || offsetsSaving();
    }

    /** Whether the background work grew by more than the load on the machine could explain. */
    boolean isCertain() {
        return exceeds(highestExpected(before) + Noise.over(before.figures().messages(), measure.id()));
    }

    /** The most to expect of unchanged code under another load, over all messages. */
    long highestExpected(Recorded entry) {
        return highest(entry)
                + BACKGROUND_SPREAD_FACTOR * entry.spread().width(measure.id())
                + counted(entry) / BACKGROUND_SHARE_DIVISOR;
    }

    private boolean exceeds(long expected) {
        return now.lowest(measure).difference() > expected + expected / BACKGROUND_GROWTH_DIVISOR;
    }

    private boolean dwarfsEarlierCost() {
        return median(now) / DOMINANT_BACKGROUND_FACTOR > highestExpected(before) + counted(before);
    }

    /** Whether at least half of what the counted threads saved has turned up on the others. */
    private boolean offsetsSaving() {
        long saving = counted(before) - counted(now);
        return before.movedTo(now, Measure.steady(Metric.INSTRUCTIONS)) < 0
                && saving >= counted(before) / HOUSEKEEPING_DIVISOR
                && median(now) > highest(before)
                && median(now) - median(before) >= saving / 2;
    }

    private long highest(Recorded entry) {
        return entry.highest(measure).difference();
    }

    private long median(Recorded entry) {
        return entry.figures().amount(measure).difference();
    }

    private long counted(Recorded entry) {
        return Math.max(
                0, BackgroundCost.counterpart(measure.id()).of(entry.figures().steady()));
    }
}
