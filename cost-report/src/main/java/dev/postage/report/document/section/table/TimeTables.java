package dev.postage.report.document.section.table;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.text.Durations;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Measured;
import dev.postage.report.result.TimeDetails;
import dev.postage.report.runs.time.Work;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Tables that split the estimate of time by mechanism. All kinds of bytecode instructions share one row. */
public final class TimeTables {
    private static final String BYTECODE = "bytecode instructions";
    private static final int MAX_ROWS = 5;

    /** A breach does not list a mechanism that takes less than this share of the largest one. */
    private static final BigDecimal NOTABLE = new BigDecimal("0.01");

    private TimeTables() {}

    /** One row, per message. The values of the baseline are zero if there is none. */
    private record Mechanism(
            String name, BigDecimal count, BigDecimal ns, BigDecimal countBefore, BigDecimal nsBefore) {
        static Mechanism of(TimeDetails.Part part) {
            BigDecimal now = Numbers.value(part.quantity());
            BigDecimal before = part.baseline().map(Numbers::value).orElse(BigDecimal.ZERO);
            // the result of a later release may have kinds that this one does not know
            String name = Work.of(part.kind())
                    .map(work -> work.isBytecode() ? BYTECODE : work.description())
                    .orElse(part.kind());
            return new Mechanism(name, now, now.multiply(part.priceNs()), before, before.multiply(part.priceNs()));
        }

        Mechanism plus(Mechanism other) {
            return new Mechanism(
                    name,
                    count.add(other.count),
                    ns.add(other.ns),
                    countBefore.add(other.countBefore),
                    nsBefore.add(other.nsBefore));
        }

        BigDecimal moreNs() {
            return ns.subtract(nsBefore);
        }
    }

    /** Every mechanism of a message; empty without an estimate. */
    public static Content all(Measured measured) {
        return costs(largest(measured, Mechanism::ns));
    }

    /** The mechanisms that grew most, or the costliest ones if none grew; empty unless a limit on time is broken. */
    public static Content explainBreach(Measured measured) {
        if (!MetricFormatter.broken(measured).contains(MetricId.time())) {
            return new Content();
        }
        List<Mechanism> grown = notable(measured, Mechanism::moreNs);
        return grown.isEmpty()
                        || MetricFormatter.before(measured, MetricId.time()).isEmpty()
                ? costs(notable(measured, Mechanism::ns))
                : growth(grown);
    }

    private static Content costs(List<Mechanism> mechanisms) {
        Table table = Table.light().listing("work");
        table.header().numbers("time", "count").text("work");
        mechanisms.forEach(each -> table.row()
                .numbers(Durations.of(each.ns()), Numbers.brief(each.count()))
                .text(each.name()));
        return new Content().labelled("Estimated time by kind of work, per message:", table);
    }

    private static Content growth(List<Mechanism> mechanisms) {
        Table table = Table.light().listing("work");
        table.header().numbers("time", "count before", "count now").text("work");
        mechanisms.forEach(each -> table.row()
                .numbers(
                        Durations.signed(each.moreNs()), Numbers.brief(each.countBefore()), Numbers.brief(each.count()))
                .text(each.name()));
        return new Content().labelled("Work that added most to the estimated time, per message:", table);
    }

    private static List<Mechanism> notable(Measured measured, Function<Mechanism, BigDecimal> size) {
        List<Mechanism> largest = largest(measured, size);
        return largest.stream()
                .filter(each -> size.apply(each)
                                .compareTo(size.apply(largest.getFirst()).multiply(NOTABLE))
                        >= 0)
                .limit(MAX_ROWS)
                .toList();
    }

    private static List<Mechanism> largest(Measured measured, Function<Mechanism, BigDecimal> size) {
        Map<String, Mechanism> byName = new LinkedHashMap<>();
        measured.metricDetails().time().stream()
                .flatMap(time -> time.work().stream())
                .map(Mechanism::of)
                .forEach(each -> byName.merge(each.name(), each, Mechanism::plus));
        byName.computeIfPresent(BYTECODE, (_, sum) -> withInstructions(sum, measured));
        return byName.values().stream()
                .filter(each -> size.apply(each).signum() > 0)
                .sorted(Comparator.comparing(size).reversed())
                .toList();
    }

    /**
     * Replaces the quantity of the bytecode row with the measured instructions. The kinds are rounded, and a few
     * instructions are priced as other work, so their sum would differ from the main table.
     */
    private static Mechanism withInstructions(Mechanism bytecode, Measured measured) {
        return new Mechanism(
                bytecode.name(),
                Numbers.value(measured.steady().of(Metric.INSTRUCTIONS)),
                bytecode.ns(),
                MetricFormatter.before(measured, Metric.INSTRUCTIONS)
                        .map(Numbers::value)
                        .orElse(BigDecimal.ZERO),
                bytecode.nsBefore());
    }
}
