package dev.postage.report.cli.bench;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What a comparison of two loops says. */
public enum Finding {
    /** The interval lies above no difference. */
    SLOWER,
    /** The interval lies below no difference. */
    FASTER,
    /** The interval holds no difference, and one of more than {@link #BOUND} would have shown. */
    INDISTINGUISHABLE,
    /** The interval holds no difference, and even one of more than {@link #BOUND} could have gone unseen. */
    UNDECIDED;

    /** Two loops that are called indistinguishable differ by no more than this. */
    public static final double BOUND = 0.05;

    static Finding of(Interval time) {
        if (!time.contains(0)) {
            return time.low() > 0 ? SLOWER : FASTER;
        }
        return time.detectable() <= BOUND ? INDISTINGUISHABLE : UNDECIDED;
    }

    /** The word in documents and tables. */
    @JsonValue
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
