package dev.postage.report.cost;

import dev.postage.report.runs.MessageCounts;
import dev.postage.report.runs.RunSet;
import dev.postage.report.runs.SteadyMessages;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Decides whether the single messages that the JVMs have recorded are those of the steady cost. */
public final class MessageCosts {
    /** The messages may add up to this fraction more or less than the steady cost, which has other boundaries. */
    private static final int MISMATCH_DIVISOR = 4;

    private MessageCosts() {}

    /**
     * The messages of the largest runs; empty if they are unknown.
     *
     * @param repeatable whether the counts are known to be the same in every JVM, so that one is enough
     */
    public static Optional<SteadyMessages> of(List<RunSet> measurements, boolean repeatable) {
        RunSet first = measurements.getFirst();
        List<SteadyMessages> all = measurements.stream()
                .flatMap(runs -> runs.largest().stream())
                .flatMap(run -> run.activity().messages().stream())
                .toList();
        boolean usable = all.size() >= (repeatable ? 1 : 2)
                && first.upper().n() == 2 * first.lower().n()
                && all.stream().map(SteadyMessages::size).distinct().count() == 1;
        if (!usable) {
            return Optional.empty();
        }
        long steady = first.steady().total().instructions();
        long sum = all.getFirst().lowest().all(Metric.INSTRUCTIONS.label()).sum();
        boolean addsUp = Math.abs(sum - steady) <= Math.abs(steady) / MISMATCH_DIVISOR;
        return addsUp ? all.stream().reduce(SteadyMessages::with) : Optional.empty();
    }

    /** Whether a baseline keeps this metric for each message. */
    public static boolean isKept(MetricId metric) {
        return metric.type().onRequest()
                || LimitProfile.MESSAGE.growth(metric.type()).isPresent();
    }

    /** What a baseline keeps of these messages. */
    public static MessageCounts kept(SteadyMessages messages) {
        return messages.stable()
                .retaining(label ->
                        MetricId.parse(label).filter(MessageCosts::isKept).isPresent());
    }

    /** Whether the messages differ so much that a few of them cannot stand for all. */
    public static boolean areMixed(SteadyMessages messages) {
        return MetricId.standard().stream().anyMatch(metric -> isUneven(messages, metric));
    }

    /** Whether the worst message costs at least twice the mean or the median, and enough to matter. */
    public static boolean isUneven(SteadyMessages messages, MetricId metric) {
        long[] sorted = messages.lowest().all(metric.label()).sorted().toArray();
        long typical = Math.min(sorted[sorted.length / 2], LongStream.of(sorted).sum() / sorted.length);
        long floor = switch (metric.type()) {
            case INSTRUCTIONS -> 500;
            case OBJECTS -> 20;
            case BYTES -> 1_024;
            default -> 1;
        };
        return sorted[sorted.length - 1] >= 2 * typical && sorted[sorted.length - 1] > typical + floor;
    }
}
