package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.result.TestSuite;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Puts metrics into words: {@code 2 socket writes (98 bytes), 3 SQL statements, 56 bytes retained}. The words come from
 * {@link MetricType#plural()}, so a new metric needs an entry here only if it is a detail of another one.
 */
public final class MetricWords {
    private static final String MILLISECONDS = "ms";
    private static final long MICROS_PER_MILLI = 1_000;

    /** By metric, the one that follows it in parentheses. */
    private static final Map<MetricType, Detail> DETAILS = Map.of(
            MetricType.SOCKET_WRITES, new Detail(MetricType.SOCKET_BYTES_WRITTEN, "bytes"),
            MetricType.FILE_WRITES, new Detail(MetricType.FILE_BYTES_WRITTEN, "bytes"),
            MetricType.FILE_READS, new Detail(MetricType.FILE_BYTES_READ, "bytes"),
            MetricType.WAITS, new Detail(MetricType.WAIT_MICROS, MILLISECONDS),
            MetricType.EXCEPTIONS, new Detail(MetricType.EXCEPTION_FRAMES, "stack frames"),
            MetricType.RETAINED_BYTES, new Detail(MetricType.RETAINED_OBJECTS, "objects"));

    private static final Set<MetricType> LOW_LEVEL = Set.of(
            MetricType.SOCKET_WRITES_DELAYED,
            MetricType.LOCKS,
            MetricType.LOCKS_SHARED,
            MetricType.LOCKS_INSTRUCTIONS,
            MetricType.LOCKS_READ,
            MetricType.NATIVE_CALLS,
            MetricType.BYTES_COPIED,
            MetricType.BYTES_PROCESSED);

    /** The standard metrics first; retained memory and then the low-level metrics last; otherwise as in the registry. */
    public static final Comparator<MetricId> ORDER = Comparator.comparing(MetricWords::isLowLevel)
            .thenComparing(metric -> metric.type().isRetained())
            .thenComparing(MetricId::type)
            .thenComparing(MetricId::label);

    private MetricWords() {}

    private record Detail(MetricType type, String unit) {}

    /** Whether nearly every program has some of this metric, so that its mere presence says little. */
    public static boolean isLowLevel(MetricId metric) {
        return LOW_LEVEL.contains(metric.type());
    }

    /** What a number of this metric counts: {@code socket writes}, {@code calls(com.acme.Prices#lookUp)}. */
    public static String name(MetricId metric) {
        if (metric.type().isTime()) {
            return "estimated time";
        }
        return metric.type().onRequest() ? metric.displayName() : metric.type().plural();
    }

    /** The name of a metric whose amounts went through {@link #scaled}. */
    public static String scaledName(MetricId metric) {
        return metric.type() == MetricType.WAIT_MICROS ? MILLISECONDS + " of waiting" : name(metric);
    }

    /** The amount in the unit that people read, which is milliseconds for waiting. */
    public static Amount scaled(MetricId metric, Amount amount) {
        return metric.type() == MetricType.WAIT_MICROS
                ? new Amount(amount.difference(), amount.messages() * MICROS_PER_MILLI)
                : amount;
    }

    /** A cost per message: a duration with its unit for time, and {@link Numbers#perMessage} for any other metric. */
    public static String value(MetricId metric, Amount amount) {
        return metric.type().isTime() ? Durations.of(amount) : Numbers.perMessage(amount);
    }

    /** A cost per message, with its sign. */
    public static String signed(MetricId metric, Amount amount) {
        return metric.type().isTime() ? Durations.signed(Numbers.value(amount)) : Numbers.signed(amount);
    }

    /** The signed change in per cent; empty if there is none to give. Both amounts must cover as many messages. */
    public static String growth(MetricId metric, Amount now, Amount before) {
        return metric.type().isTime() ? Durations.growth(now, before) : Numbers.growth(now.minus(before), before);
    }

    /** A formatted value with what it measures: {@code 2.0 objects}, {@code 86 µs of estimated time}. */
    public static String named(MetricId metric, String value) {
        return value + (metric.type().isTime() ? " of " : " ") + name(metric);
    }

    /** The old and the new value: {@code socket writes 1 -> 430}. */
    public static String change(MetricId metric, Amount before, Amount now) {
        if (metric.type().isTime()) {
            return name(metric) + " " + Durations.of(before) + " -> " + Durations.of(now);
        }
        BigDecimal from = Numbers.value(scaled(metric, before));
        BigDecimal to = Numbers.value(scaled(metric, now));
        return scaledName(metric) + " " + Numbers.brief(from, to) + " -> " + Numbers.brief(to, from);
    }

    /** The old and the new value of a test's check; empty without a baseline. */
    public static Optional<String> change(TestSuite.Check check) {
        return check.baseline().map(before -> change(check.measure().id(), before, check.actual()));
    }

    /**
     * Lists the metrics that are above zero, with a range for each that varies; the empty string if there is none.
     *
     * @param lowest the lowest value that was measured of a metric; a negative one is noise and counts as zero
     * @param highest the highest value
     */
    public static String list(
            List<MetricId> metrics, Function<MetricId, Amount> lowest, Function<MetricId, Amount> highest) {
        List<MetricId> shown = metrics.stream()
                .filter(metric -> highest.apply(metric).difference() > 0)
                .sorted(ORDER)
                .toList();
        Function<MetricId, String> number = metric -> Numbers.briefRange(
                Numbers.value(scaled(metric, lowest.apply(metric))).max(BigDecimal.ZERO),
                Numbers.value(scaled(metric, highest.apply(metric))));
        List<String> parts = new ArrayList<>();
        for (MetricId metric : shown) {
            if (shown.stream().noneMatch(other -> isDetailOf(metric, other))) {
                String detail = shown.stream()
                        .filter(other -> isDetailOf(other, metric))
                        .map(other -> " ("
                                + counted(
                                        number.apply(other),
                                        DETAILS.get(metric.type()).unit()) + ")")
                        .findFirst()
                        .orElse("");
                parts.add(counted(number.apply(metric), scaledName(metric)) + detail);
            }
        }
        return String.join(", ", parts);
    }

    private static boolean isDetailOf(MetricId detail, MetricId main) {
        return DETAILS.containsKey(main.type()) && DETAILS.get(main.type()).type() == detail.type();
    }

    /** The singular drops the s of the first plural noun: {@code 1 byte received}, but {@code 1 ms}. */
    public static String counted(String number, String plural) {
        return number + " " + (number.equals("1") ? plural.replaceFirst("(?<=ss)es\\b|(?<=\\w\\w)s\\b", "") : plural);
    }
}
