package dev.postage.report.render.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Cause;
import dev.postage.report.cost.Disturbance;
import dev.postage.report.cost.Exactness;
import dev.postage.report.cost.MethodSpread;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.RaceDetector;
import dev.postage.report.document.Certainty.Range;
import dev.postage.report.document.Measured;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.LimitCheck;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** How far numbers are apart that are not the same in all JVMs, and what to do about it. */
public final class SpreadFormatter {
    private static final BigDecimal LEAST_SHOWN = new BigDecimal("0.01");

    private SpreadFormatter() {}

    /** By how much the metric varies that varies most, such as {@code 0.3 %}; nothing where none does. */
    public static Optional<String> share(Measured measured) {
        return measured.certainty()
                .range()
                .map(range -> Stream.of(Metric.values())
                        .map(metric -> percent(range, metric))
                        .max(BigDecimal::compareTo)
                        .map(SpreadFormatter::percent)
                        .orElseThrow());
    }

    private static BigDecimal percent(Range range, Metric metric) {
        BigDecimal highest = Numbers.value(range.highest().of(metric));
        BigDecimal width = highest.subtract(Numbers.value(range.lowest().of(metric)));
        return highest.signum() == 0
                ? BigDecimal.ZERO
                : width.movePointRight(2).divide(highest.abs(), 4, RoundingMode.UP);
    }

    private static String percent(BigDecimal share) {
        return share.compareTo(LEAST_SHOWN) < 0
                ? "less than 0.01 %"
                : share.setScale(share.compareTo(BigDecimal.ONE) < 0 ? 2 : 0, RoundingMode.UP)
                                .toPlainString() + " %";
    }

    /** Lines that a reader of the numbers has to know: between which values they lie, and which JVMs are left out. */
    public static List<String> notes(Measured measured) {
        List<String> notes = new ArrayList<>();
        unknown(measured).ifPresent(notes::add);
        measured.certainty()
                .range()
                .map(range -> measured.name() + " varies: " + ranges(range) + " a message, in "
                        + ExactnessFormatter.compared(measured.certainty().proof()) + ".")
                .ifPresent(notes::add);
        measured.certainty().disturbed().forEach(each -> notes.add(measured.name() + ": " + disturbed(each)));
        return notes;
    }

    private static Optional<String> unknown(Measured measured) {
        String metrics = Stream.of(Metric.values())
                .filter(metric -> measured.steady().of(metric).difference() < 0)
                .map(Metric::displayName)
                .collect(Collectors.joining(" and "));
        return metrics.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        measured.name() + ": " + metrics + " vary by more than a message costs: take more messages, or"
                                + " say with --delivery or --inside where one is handled.");
    }

    private static String ranges(Range range) {
        return Stream.of(Metric.values())
                .map(metric ->
                        range(range.lowest().of(metric), range.highest().of(metric)) + " " + metric.displayName())
                .collect(Collectors.joining(", "));
    }

    private static String range(Amount lowest, Amount highest) {
        BigDecimal low = Numbers.value(lowest).max(BigDecimal.ZERO);
        BigDecimal high = Numbers.value(highest);
        int decimals = low.compareTo(high) == 0 ? Numbers.decimals(low) : Numbers.decimalsThatTell(low, high);
        String from = Numbers.fixed(low, decimals, RoundingMode.HALF_UP);
        return low.compareTo(high) == 0 ? from : from + " to " + Numbers.fixed(high, decimals, RoundingMode.HALF_UP);
    }

    private static String disturbed(Disturbance disturbance) {
        Counts more = disturbance.more();
        return "one JVM with " + PlainText.counted(disturbance.deliveries(), "message")
                + " was disturbed and is left out, because the others agree against it: it counted "
                + Numbers.whole(Math.abs(more.instructions())) + (more.instructions() < 0 ? " fewer" : " more")
                + " instructions"
                + disturbance
                        .method()
                        .map(spread -> ", most in " + MethodNames.of(spread.method()) + " ("
                                + spread.cause().label() + ")")
                        .orElse("")
                + ".";
    }

    /** A limit between the lowest and the highest value. */
    public static String undecided(Measured measured, LimitCheck check) {
        MetricId metric = check.limit().measure().id();
        return LimitFormatter.limit(check.limit()) + " allows "
                + Numbers.decimal(check.allowed().map(Numbers::value).orElseThrow()) + ", measured was "
                + measured.certainty()
                        .range()
                        .map(range ->
                                range(range.lowest().of(metric), range.highest().of(metric)))
                        .orElse("something else each time");
    }

    /**
     * What to do about the causes of these methods, a race first, then those of the widest spread. Methods that are known to
     * make others differ are the cause of those that nothing is known of.
     */
    public static List<String> remedies(List<MethodSpread> methods, List<Exactness.Suspect> suspects) {
        return remedies(causes(methods, suspects));
    }

    /** The cause that is told first; nothing where it is unknown. */
    public static Optional<Cause> firstCause(Measured measured) {
        return causes(
                        measured.causes().differingMethods().orElse(List.of()),
                        measured.causes().suspectMethods().orElse(List.of()))
                .findFirst()
                .filter(cause -> cause != Cause.UNKNOWN);
    }

    private static Stream<Cause> causes(List<MethodSpread> methods, List<Exactness.Suspect> suspects) {
        Stream<Cause> race = RaceDetector.among(methods) ? Stream.of(Cause.CONTENTION) : Stream.empty();
        return Stream.concat(
                race,
                methods.stream()
                        .map(MethodSpread::cause)
                        .flatMap(cause -> cause == Cause.UNKNOWN && !suspects.isEmpty()
                                ? suspects.stream().map(Exactness.Suspect::cause)
                                : Stream.of(cause)));
    }

    /** What to do about the methods that differ between the JVMs of a scenario or a test. */
    public static List<String> remedies(Measured measured, List<MethodSpread> methods) {
        return remedies(
                measured, causes(methods, measured.causes().suspectMethods().orElse(List.of())));
    }

    /** What to do about each of these causes in a scenario or a test. */
    public static List<String> remedies(Measured measured, Stream<Cause> causes) {
        return measured.comesFromTest()
                ? causes.distinct()
                        .map(cause -> cause.label() + ": " + cause.remedyInTest())
                        .toList()
                : remedies(causes);
    }

    /** What to do about each of these causes. */
    public static List<String> remedies(Stream<Cause> causes) {
        return causes.distinct()
                .map(cause -> cause.label() + ": " + cause.remedy())
                .toList();
    }
}
