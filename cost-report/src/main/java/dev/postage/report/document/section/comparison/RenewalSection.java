package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.document.layout.Cell;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.table.MethodTables;
import dev.postage.report.document.text.IncomparabilityFormatter;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.BaselineUpdate;
import dev.postage.report.verdict.Changes;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The numbers of a baseline before and after it is saved again, for whoever has to approve the change. */
public final class RenewalSection {
    private RenewalSection() {}

    /** The section for the named baseline. */
    public static Section of(String baseline, List<BaselineUpdate> scenarios) {
        Content content = new Content();
        List<BaselineUpdate> changed =
                scenarios.stream().filter(RenewalSection::hasChanged).toList();
        for (BaselineUpdate scenario : changed) {
            Optional<Content> change = scenario.before().map(before -> comparison(before, scenario.now()));
            content.subsection(scenario.scenario(), change.orElse(new Content().paragraph("New in this baseline.")));
        }
        if (changed.size() < scenarios.size()) {
            content.gap()
                    .paragraph("The steady cost is unchanged in "
                            + PlainText.counted(scenarios.size() - changed.size(), "scenario") + ".");
        }
        return content.toSection("Baseline " + baseline + ", before and now", Tone.STRONG, Prominence.LEAD);
    }

    private static boolean hasChanged(BaselineUpdate scenario) {
        Figures now = scenario.now();
        return scenario.before()
                .map(before -> !before.conditions().isEmpty()
                        || !before.figures().metrics().equals(now.metrics())
                        || now.metrics().stream().anyMatch(metric -> differs(metric, before.figures(), now)))
                .orElse(true);
    }

    private static Content comparison(BaselineUpdate.Earlier before, Figures now) {
        Table table = Table.light();
        table.header()
                .text("")
                .numbers("before", "now")
                .add(Cell.number("change").spanning(2));
        List<MetricId> metrics = Stream.concat(now.metrics().stream(), before.figures().metrics().stream())
                .distinct()
                .toList();
        for (Phase phase : List.of(Phase.STEADY, Phase.COLD)) {
            MetricFormatter.primaryAnd(
                            metrics, metric -> phase == Phase.STEADY && differs(metric, before.figures(), now))
                    .forEach(metric -> addRow(table, new Measure(phase, metric), before.figures(), now));
        }
        List<String> conditions = before.conditions().stream()
                .map(IncomparabilityFormatter::difference)
                .toList();
        Content content = new Content().items(Tone.PLAIN, conditions).add(table);
        before.changes().ifPresent(changes -> content.add(causes(changes, before, now)));
        return content;
    }

    /**
     * Whether a metric's steady cost has changed. A metric that only one side measured differs unless it is zero there.
     */
    private static boolean differs(MetricId metric, Figures before, Figures now) {
        return before.steady(metric).compareTo(now.steady(metric)) != 0;
    }

    private static void addRow(Table table, Measure measure, Figures before, Figures now) {
        boolean steady = measure.phase() == Phase.STEADY;
        Function<Amount, String> format =
                steady ? amount -> MetricWords.value(measure.id(), amount) : total -> Numbers.whole(total.difference());
        Amount later = now.amount(measure);
        Table.Row row = table.row().text(measure.phase().prefix() + MetricWords.name(measure.id()));
        if (!now.metrics().contains(measure.id())) {
            row.numbers(format.apply(before.amount(measure)), "-")
                    .add(Cell.text("dropped: not measured").spanning(2));
            return;
        }
        if (!before.metrics().contains(measure.id())) {
            row.numbers("-", format.apply(later));
            return;
        }
        Amount earlier = before.amount(measure);
        row.numbers(format.apply(earlier), format.apply(later));
        if (earlier.compareTo(later) != 0) {
            // a benchmark's number of operations follows its cost
            long messages = Math.max(earlier.messages(), later.messages());
            Amount more = over(messages, later).minus(over(messages, earlier));
            row.numbers(
                    (more.difference() > 0 ? "+" : "") + format.apply(more),
                    MetricWords.growth(measure.id(), over(messages, later), over(messages, earlier)));
        }
    }

    private static Amount over(long messages, Amount amount) {
        BigInteger total = BigInteger.valueOf(amount.difference()).multiply(BigInteger.valueOf(messages));
        return new Amount(total.divide(BigInteger.valueOf(amount.messages())).longValue(), messages);
    }

    private static Content causes(Changes changes, BaselineUpdate.Earlier before, Figures now) {
        if (!changes.any()) {
            return new Content().paragraph("No method's cost per message has changed beyond its usual variation.");
        }
        if (!before.lines().isEmpty()) {
            return new Content()
                    .labelled("Lines that changed, per message:", GainSections.list(before.lines(), now.messages()));
        }
        List<MetricId> metrics = now.metricsSharedWith(before.figures());
        String jdk = MetricFormatter.list(
                MetricFormatter.primary(metrics),
                metric -> Numbers.signed(new Amount(metric.of(before.jdk()), now.messages())));
        return new Content()
                .paragraph("Share of JDK classes in the change, per message: " + jdk + ".")
                .add(new MethodTables(
                                MetricFormatter.primaryAnd(metrics, metric -> differs(metric, before.figures(), now)),
                                now.messages())
                        .changes(changes));
    }
}
