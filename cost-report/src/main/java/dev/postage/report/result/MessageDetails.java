package dev.postage.report.result;

import dev.postage.report.cost.Cost;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MessageCosts;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MessageCounts;
import dev.postage.report.runs.SteadyMessages;
import dev.postage.report.verdict.GrownMessages;
import dev.postage.report.verdict.Judged;
import dev.postage.report.verdict.MessageLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;

/**
 * How the cost is spread over the steady messages.
 *
 * @param messages how many there are; 0 if they are unknown
 * @param spread the metrics in which the worst message is far from a typical one, or is limited
 * @param grown the messages whose growth has broken a limit, if they are a minority
 * @param kinds the most frequent first; empty if the messages have no kinds
 * @param plot empty if the messages are alike
 * @param gap what could not be compared with the baseline
 */
public record MessageDetails(
        int messages,
        @OmittedIfEmpty List<Distribution> spread,
        Optional<Grown> grown,
        @OmittedIfEmpty List<Kind> kinds,
        Optional<Plot> plot,
        Optional<Gap> gap) {
    /** A plot of more messages shows the worst of several in each point. */
    private static final int MAX_POINTS = 2_000;

    private static final int PERCENTILE = 99;

    /** The values of one metric, and the name of the message that has the worst. */
    public record Distribution(MetricId metric, long median, long percentile99, long worst, String worstMessage) {}

    /**
     * Some messages that have grown.
     *
     * @param kinds theirs, the most frequent first
     */
    public record Grown(
            MetricId metric,
            int messages,
            String worstMessage,
            long before,
            long now,
            @OmittedIfEmpty List<String> kinds) {}

    /**
     * The messages of one kind.
     *
     * @param total of all of them
     * @param baseline the same in the baseline, in the standard metrics
     */
    public record Kind(String name, int messages, Counts total, Optional<Counts> baseline) {}

    /**
     * The instructions of the messages, in their order.
     *
     * @param step how many messages one value stands for
     * @param baseline empty if it is unknown
     */
    public record Plot(
            int step, List<Long> now, @OmittedIfEmpty List<Long> baseline) {}

    /**
     * Messages that were not compared.
     *
     * @param varying how many were left out because their counts vary; 0 if one side lacks all
     */
    public record Gap(int varying) {}

    /** Empty if there is nothing to say beyond the mean. */
    static Optional<MessageDetails> of(Judged judged) {
        Cost cost = judged.cost();
        if (cost.messages().isEmpty()) {
            boolean lost = judged.comparable()
                    .flatMap(before -> before.breakdown().messages())
                    .isPresent();
            return lost
                    ? Optional.of(new MessageDetails(
                            0, List.of(), Optional.empty(), List.of(), Optional.empty(), Optional.of(new Gap(0))))
                    : Optional.empty();
        }
        SteadyMessages steady = cost.messages().get();
        Optional<MessageCounts> saved = judged.comparable().flatMap(before -> MessageLimits.saved(before, cost));
        List<Distribution> spread = spread(judged, steady);
        Optional<Grown> grown = MessageLimits.grown(judged).map(found -> grown(found, steady));
        if (spread.isEmpty() && grown.isEmpty() && steady.kinds().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new MessageDetails(
                steady.size(),
                spread,
                grown,
                kinds(steady, saved),
                Optional.of(plot(steady, saved)),
                judged.comparable().isPresent() ? gap(steady, saved) : Optional.empty()));
    }

    private static List<Distribution> spread(Judged judged, SteadyMessages steady) {
        List<Distribution> spread = new ArrayList<>();
        for (MetricId metric : judged.cost().metrics()) {
            boolean limited = judged.checks().stream()
                    .anyMatch(check -> check.limit().measure().equals(new Measure(Phase.MAX, metric)));
            if (limited || (MessageCosts.isKept(metric) && MessageCosts.isUneven(steady, metric))) {
                List<Long> values = steady.lowest().all(metric.label()).boxed().toList();
                List<Long> sorted = values.stream().sorted().toList();
                spread.add(new Distribution(
                        metric,
                        sorted.get((sorted.size() - 1) / 2),
                        sorted.get(Math.ceilDiv(PERCENTILE * sorted.size(), 100) - 1),
                        sorted.getLast(),
                        steady.name(values.indexOf(sorted.getLast()))));
            }
        }
        return spread;
    }

    private static Grown grown(GrownMessages found, SteadyMessages steady) {
        List<String> kinds = found.messages().stream()
                .flatMap(message -> steady.kind(message).stream())
                .toList();
        return new Grown(
                found.metric(),
                found.messages().size(),
                steady.name(found.worst()),
                found.before(),
                found.now(),
                byFrequency(kinds));
    }

    private static List<String> byFrequency(List<String> kinds) {
        Map<String, Integer> frequencies = new TreeMap<>();
        kinds.forEach(kind -> frequencies.merge(kind, 1, Integer::sum));
        return frequencies.keySet().stream()
                .sorted(Comparator.comparingLong(kind -> -frequencies.get(kind)))
                .toList();
    }

    private static List<Kind> kinds(SteadyMessages steady, Optional<MessageCounts> saved) {
        MessageCounts now = steady.lowest()
                .retaining(label ->
                        MetricId.parse(label).filter(MessageCosts::isKept).isPresent());
        List<Kind> kinds = new ArrayList<>();
        for (String name : byFrequency(steady.kinds())) {
            List<Integer> messages = steady.ofKind(Optional.of(name));
            Optional<Counts> before =
                    saved.flatMap(counts -> total(counts, messages)).map(all -> all.retaining(List.of()));
            kinds.add(new Kind(name, messages.size(), total(now, messages).orElseThrow(), before));
        }
        return kinds;
    }

    /** Empty if one of the messages is unstable. */
    private static Optional<Counts> total(MessageCounts counts, List<Integer> messages) {
        Counts total = Counts.ZERO;
        for (String label : counts.labels()) {
            LongSummaryStatistics values = messages.stream()
                    .mapToLong(message -> counts.of(label, message))
                    .summaryStatistics();
            if (values.getMin() == MessageCounts.UNSTABLE) {
                return Optional.empty();
            }
            total = total.plus(Counts.of(label, values.getSum()));
        }
        return Optional.of(total);
    }

    private static Plot plot(SteadyMessages steady, Optional<MessageCounts> saved) {
        int step = Math.ceilDiv(steady.size(), MAX_POINTS);
        return new Plot(
                step,
                points(steady.lowest(), step),
                saved.map(counts -> points(counts, step)).orElse(List.of()));
    }

    private static List<Long> points(MessageCounts counts, int step) {
        long[] points = new long[Math.ceilDiv(counts.size(), step)];
        for (int message = 0; message < counts.size(); message++) {
            points[message / step] = Math.max(points[message / step], counts.of(Metric.INSTRUCTIONS.label(), message));
        }
        return LongStream.of(points).boxed().toList();
    }

    private static Optional<Gap> gap(SteadyMessages steady, Optional<MessageCounts> saved) {
        if (saved.isEmpty()) {
            return Optional.of(new Gap(0));
        }
        long varying = steady.stable()
                .combine(saved.get(), Math::max)
                .all(Metric.INSTRUCTIONS.label())
                .filter(value -> value == MessageCounts.UNSTABLE)
                .count();
        return varying == 0 ? Optional.empty() : Optional.of(new Gap((int) varying));
    }
}
