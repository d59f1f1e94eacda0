package dev.postage.report.verdict.accept;

import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.verdict.LimitCheck;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * Spreads an accepted growth of the mean over the single messages. A broken mean hides a regression in a few of them, which
 * must still fail if it has another cause.
 */
final class AcceptedMessages {
    private AcceptedMessages() {}

    /**
     * The part of each message's growth that is accepted.
     *
     * @param accepted the total of all causes
     */
    static MessageCounts of(MessageCounts growth, List<LimitCheck> broken, Counts accepted) {
        Map<String, long[]> columns = new TreeMap<>();
        growth.labels().forEach(label -> columns.put(label, growth.all(label).toArray()));
        for (LimitCheck check : broken) {
            if (!check.limit().measure().isOfSomeMessages()) {
                columns.computeIfPresent(
                        check.metric().label(),
                        (_, values) -> explainedBy(check.metric().of(accepted), values));
            }
        }
        return new MessageCounts(growth.size(), columns);
    }

    /** Lowers the largest values by the growth that the causes leave over, unless that is in the growth of all messages. */
    private static long[] explainedBy(long accepted, long[] growth) {
        long[] sorted = LongStream.of(growth)
                .filter(value -> value != MessageCounts.UNSTABLE)
                .sorted()
                .toArray();
        if (sorted.length == 0) {
            return growth;
        }
        long total = sumUpTo(Long.MAX_VALUE, sorted);
        long common = sumUpTo(Math.max(0, sorted[sorted.length / 2]), sorted);
        long rest = total - accepted;
        boolean causesAreCommon = Math.abs(common - accepted) < Math.abs(common - rest);
        long level = levelFor(causesAreCommon ? accepted : accepted + Math.max(0, common), sorted);
        return LongStream.of(growth).map(value -> Math.min(value, level)).toArray();
    }

    /** The lowest level at which the values, cut off there, add up to the total; the highest value if there is none. */
    private static long levelFor(long total, long[] sorted) {
        long low = 0;
        long high = Math.max(0, sorted[sorted.length - 1]);
        while (low < high) {
            long middle = low + (high - low) / 2;
            if (sumUpTo(middle, sorted) >= total) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private static long sumUpTo(long level, long[] values) {
        return LongStream.of(values).map(value -> Math.min(value, level)).sum();
    }
}
