package dev.postage.report.cost;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import java.util.List;
import java.util.Optional;

/**
 * The most that one message has alive at once, of what it has allocated.
 *
 * @param error by how many bytes it may be higher, between the moments at which it was measured
 * @param lines the lines that allocated most of it, with estimates of their bytes, the largest first
 * @param problem why it is unknown, as sentences
 */
public record Peak(long bytes, long error, List<LineCost> lines, Optional<String> problem) {
    public static final MetricId METRIC = new ExtraMetric(MetricType.PEAK_BYTES, MetricType.PEAK_BYTES.key());

    /** What the further digits of larger numbers can add to a few strings. */
    private static final long DIGITS_BYTES = 64;

    public Peak {
        lines = List.copyOf(lines);
    }

    public static Peak failed(String problem) {
        return new Peak(0, 0, List.of(), Optional.of(problem));
    }

    /** The peak as a total over the given number of messages, like every other metric. */
    Counts over(long messages) {
        return METRIC.counts(Math.multiplyExact(bytes, messages));
    }

    /** Whether the errors of the two allow them to be the same. */
    boolean mayEqual(Peak other) {
        return bytes <= other.bytes + other.error + DIGITS_BYTES && other.bytes <= bytes + error + DIGITS_BYTES;
    }
}
