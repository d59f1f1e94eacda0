package dev.postage.report.render.html;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.SurplusWords;
import java.util.stream.Stream;

/** What richer loops cost more than barer ones. */
final class SurchargeSection {
    private SurchargeSection() {}

    static Html html(ReportDocument report) {
        Table table = new Table("surcharges", "What each layer adds to a message");
        table.head("Layer", ">Instructions", ">Objects", ">Bytes");
        for (ReportDocument.Surplus surplus : report.surcharges()) {
            table.row(
                    Html.text(surplus.upper() + " over " + surplus.lower()),
                    Stream.of(Metric.values())
                            .map(metric -> cell(report, surplus, metric))
                            .toList());
        }
        return table.isEmpty() ? Html.NOTHING : table.html();
    }

    private static Html cell(ReportDocument report, ReportDocument.Surplus surplus, Metric metric) {
        return Html.text(Numbers.signed(surplus.more().of(metric)))
                .then(Html.text(SurplusWords.growth(report, surplus, metric)).in("span class=\"aside\""))
                .in("td class=\"number\"");
    }
}
