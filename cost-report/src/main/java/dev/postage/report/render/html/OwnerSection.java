package dev.postage.report.render.html;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Counts;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Who pays: a bar for each scenario, parted by owner, for each metric, steady and cold. Scenarios that differ in their loop
 * alone share a scale.
 */
final class OwnerSection {
    private OwnerSection() {}

    static Html html(ReportDocument report) {
        List<Html> groups = new ArrayList<>();
        groups(report).forEach((title, members) -> groups.add(group(title, members)));
        return Html.of(groups);
    }

    /** Loops of one group together, everything else each for itself. */
    private static Map<String, List<Measured>> groups(ReportDocument report) {
        boolean alone =
                report.measured().stream().allMatch(measured -> measured.group().isEmpty());
        String others = alone ? "Each on a scale of its own" : "Other scenarios, each on a scale of its own";
        Map<String, List<Measured>> groups = new LinkedHashMap<>();
        for (Measured measured : report.measured()) {
            String title = measured.group().map(group -> "Group " + group).orElse(others);
            groups.computeIfAbsent(title, same -> new ArrayList<>()).add(measured);
        }
        return groups;
    }

    private static Html group(String title, List<Measured> members) {
        boolean comparable = members.get(0).group().isPresent();
        List<Html> panels = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            Html steady = panel("Steady, per message", bars(members, metric, false), comparable);
            Html cold = panel("Cold, start and first message", bars(members, metric, true), comparable);
            panels.add(Html.text(metric.displayName())
                    .in("h4 class=\"metric\"")
                    .line()
                    .then(steady.then(cold).in("div class=\"panels\""))
                    .in("div class=\"by " + metric.label() + "\"")
                    .line());
        }
        return Html.text(title).in("h3").line().then(Html.of(panels));
    }

    private static List<OwnerBar> bars(List<Measured> members, Metric metric, boolean cold) {
        return members.stream()
                .map(measured -> cold ? cold(measured, metric) : steady(measured, metric))
                .filter(bar -> !bar.shares().isEmpty())
                .toList();
    }

    private static OwnerBar steady(Measured measured, Metric metric) {
        Map<String, Amount> shares = shares(measured.costs().owners(), metric, measured.messages());
        return new OwnerBar(measured.name(), measured.steady().of(metric), shares, false);
    }

    private static OwnerBar cold(Measured measured, Metric metric) {
        Amount total = new Amount(metric.of(measured.costs().cold()), 1);
        return new OwnerBar(measured.name(), total, shares(measured.costs().coldOwners(), metric, 1), true);
    }

    private static Map<String, Amount> shares(Map<String, Counts> owners, Metric metric, long messages) {
        Map<String, Amount> shares = new LinkedHashMap<>();
        owners.forEach((owner, counts) -> shares.put(owner, new Amount(metric.of(counts), messages)));
        return shares;
    }

    private static Html panel(String title, List<OwnerBar> bars, boolean comparable) {
        if (bars.isEmpty()) {
            return Html.NOTHING;
        }
        BigDecimal longest = bars.stream().map(OwnerBar::length).reduce(BigDecimal.ZERO, BigDecimal::max);
        return Html.text(title)
                .in("h5")
                .line()
                .then(Html.of(bars.stream()
                        .map(bar -> bar.html(comparable ? longest : bar.length()))
                        .toList()))
                .in("div class=\"panel\"")
                .line();
    }
}
