package dev.postage.report.document.section.diagnosis;

import dev.postage.report.baseline.SuiteLimits;
import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.Headline;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Measured;
import dev.postage.report.verdict.LimitCheck;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** Puts broken limits into words if their cost is far higher than the instructions suggest. */
final class HiddenCosts {
    private static final Set<MetricType> HIDDEN =
            Set.of(MetricType.BYTES_DIRECT, MetricType.SOCKET_ROUND_TRIPS, MetricType.WAITS);

    private HiddenCosts() {}

    /** Without the one in the headline, and without round trips that statements or calls explain. */
    static List<Text> of(Measured measured) {
        boolean explained = MetricFormatter.broken(measured).stream().anyMatch(SuiteLimits::isOperation);
        return Breaches.strictest(Breaches.ranked(measured)).stream()
                .skip(1)
                .filter(check ->
                        check.classes().isEmpty() && check.limit().measure().phase() == Phase.STEADY)
                .filter(check -> HIDDEN.contains(metric(check).type()))
                .filter(check -> !explained || metric(check).type() != MetricType.SOCKET_ROUND_TRIPS)
                .map(check -> Text.of("Also, " + Headline.clause(check))
                        .then(place(measured, metric(check)))
                        .then("."))
                .toList();
    }

    private static MetricId metric(LimitCheck check) {
        return check.limit().measure().id();
    }

    /** What holds the rest of such a leak is usually a table of the JDK, which says nothing about its cause. */
    static List<Text> leakedClasses(Measured measured) {
        boolean leaks = MetricFormatter.broken(measured).stream()
                .anyMatch(metric -> metric.type().isRetained());
        return measured.metricDetails().items().stream()
                .filter(_ -> leaks)
                .filter(item -> item.metric().type() == MetricType.RETAINED_OBJECTS
                        && item.item().equals(Class.class.getName()))
                .map(item -> Text.of(
                        "Likely memory leak: each message leaves " + counted(item.steady(), "new class", "new classes")
                                + " in a class loader, until Metaspace is full."))
                .toList();
    }

    private static String counted(Amount amount, String singular, String plural) {
        String number = Numbers.brief(amount);
        return number + " " + (number.equals("1") ? singular : plural);
    }

    private static Text place(Measured measured, MetricId metric) {
        return measured.culprits().lines().stream()
                .filter(line -> metric.of(line.counts()) > 0)
                .max(Comparator.comparingLong(line -> metric.of(line.counts())))
                .filter(line -> !Blame.of(measured).named().contains(line))
                .map(line -> Text.of("; see ").thenCode(line.position()))
                .orElse(Text.EMPTY);
    }
}
