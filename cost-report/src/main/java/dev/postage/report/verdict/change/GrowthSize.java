package dev.postage.report.verdict.change;

import dev.postage.report.verdict.WideLimits;

/** Which limits the rows were checked against. */
public enum GrowthSize {
    /** The strict limits, where notices start. It takes statistics to distinguish such growth from noise. */
    SMALL,
    /** The {@link WideLimits}, which fail any gate. */
    LARGE;

    /** Whether timing alone is unlikely to have broken the row's limits. Only the wide ones cover waits and all kinds of I/O. */
    public boolean isRepeatableIn(OwnGrowth row) {
        return this == SMALL || row.breaksRepeatableMetric();
    }
}
