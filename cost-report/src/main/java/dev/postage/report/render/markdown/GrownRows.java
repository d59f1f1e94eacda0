package dev.postage.report.render.markdown;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.MethodNames;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.MethodGrowth;
import dev.postage.report.verdict.TypeGrowth;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** The methods and the allocated types that grew most against the baseline. */
final class GrownRows {
    private GrownRows() {}

    static String methods(ReportDocument report) {
        return methods("Methods that grew most", Measured::grown, report);
    }

    static String ownMethods(ReportDocument report) {
        return methods("Your own methods that grew", Measured::grownOwn, report);
    }

    private static String methods(String title, Function<Measured, List<MethodGrowth>> grown, ReportDocument report) {
        Rows rows = new Rows("scenario", "method", ">instructions", ">objects", ">bytes");
        for (Measured measured : report.measured()) {
            String scenario = Literal.code(measured.name());
            for (MethodGrowth growth : grown.apply(measured)) {
                rows.add(cells(scenario, MethodNames.of(growth), growth.more(), List.of(Metric.values()), measured));
                scenario = "";
            }
        }
        return rows.isEmpty() ? "" : "**" + title + "**, per message, without what they call\n\n" + rows.text();
    }

    static String types(ReportDocument report) {
        Rows rows = new Rows("scenario", "type", ">objects", ">bytes");
        for (Measured measured : report.measured()) {
            String scenario = Literal.code(measured.name());
            for (TypeGrowth growth : measured.judgement().grownTypes()) {
                rows.add(cells(scenario, growth.type(), growth.more(), List.of(Metric.BLOCKS, Metric.BYTES), measured));
                scenario = "";
            }
        }
        return rows.isEmpty() ? "" : "**Allocated types that grew most**, per message\n\n" + rows.text();
    }

    private static String[] cells(String scenario, String name, Counts more, List<Metric> metrics, Measured measured) {
        List<String> cells = new ArrayList<>(List.of(scenario, Literal.code(name)));
        for (Metric metric : metrics) {
            long grown = metric.of(more);
            cells.add(grown == 0 ? "" : Numbers.signed(new Amount(grown, measured.messages())));
        }
        return cells.toArray(String[]::new);
    }
}
