package dev.postage.report.verdict;

import dev.postage.agent.counts.MessageLog;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.runs.SteadyMessages;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The messages that cost far more than the same messages did in the baseline.
 *
 * @param messages their indexes, ascending; at least one
 * @param worst the index of the one that has grown most
 * @param before what that one cost
 * @param now what it costs now
 */
public record GrownMessages(MetricId metric, List<Integer> messages, int worst, long before, long now) {
    /** If fewer messages than this are the first to use a class, that is one-time work, and they are left out. */
    private static final int MOST_FIRST_USES = 10;

    /**
     * Compares each message with itself. Empty if none has grown beyond the limit, or if the others have saved that: a few of them
     * most of it, as when a flush or the growth of an array moves, or all of them nearly all, as when work is batched.
     *
     * @param limit on growth
     * @param saved of as many messages as {@code steady}
     */
    static Optional<GrownMessages> of(Limit limit, MessageCounts saved, SteadyMessages steady) {
        String label = limit.metric().label();
        MessageCounts counts = steady.stable();
        if (!counts.labels().contains(label)) {
            return Optional.empty();
        }
        List<Integer> grown = new ArrayList<>();
        long growth = 0;
        long savings = 0;
        long largeSavings = 0;
        long largestSaving = 0;
        for (int message : comparable(limit.measure(), saved, steady)) {
            long before = saved.of(label, message);
            long now = counts.of(label, message);
            if (now > before && !limit.permits(new Amount(before, 1), new Amount(now, 1))) {
                grown.add(message);
                growth += now - before;
            }
            savings += Math.max(0, before - now);
            if (before > now && !limit.permits(new Amount(now, 1), new Amount(before, 1))) {
                largeSavings += before - now;
            }
            largestSaving = Math.max(largestSaving, before - now);
        }
        // the measured messages may include one flush more than before
        boolean moved = 2 * (largeSavings + largestSaving) >= growth;
        boolean batched = 10 * savings >= 9 * growth;
        if (grown.isEmpty() || moved || batched) {
            return Optional.empty();
        }
        int worst = Collections.max(
                grown, Comparator.comparingLong(message -> counts.of(label, message) - saved.of(label, message)));
        return Optional.of(
                new GrownMessages(limit.metric(), grown, worst, saved.of(label, worst), counts.of(label, worst)));
    }

    /** The indexes of the messages that a measure covers, without those whose counts vary or include one-time work. */
    static List<Integer> comparable(Measure measure, MessageCounts saved, SteadyMessages steady) {
        String label = measure.id().label();
        MessageCounts counts = steady.stable();
        MessageCounts highest = steady.highest();
        boolean oneTime =
                highest.all(MessageLog.FIRST_USES).filter(uses -> uses > 0).count() < MOST_FIRST_USES;
        return steady.ofKind(measure.kind()).stream()
                .filter(message -> saved.of(label, message) != MessageCounts.UNSTABLE
                        && counts.of(label, message) != MessageCounts.UNSTABLE
                        && !(oneTime && highest.of(MessageLog.FIRST_USES, message) > 0))
                .toList();
    }
}
