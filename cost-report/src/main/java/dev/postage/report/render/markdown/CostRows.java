package dev.postage.report.render.markdown;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Amounts;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.ExactnessFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.render.text.VerdictFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What messages cost: what changed, or everything. */
final class CostRows {
    private CostRows() {}

    /** Old beside new where there is a baseline, else what each scenario costs. */
    static String changes(ReportDocument report) {
        List<Measured> compared = report.measured().stream()
                .filter(measured -> measured.before().isPresent())
                .toList();
        if (compared.isEmpty()) {
            return steady(report);
        }
        String baseline = Literal.code(compared.get(0).judgement().baselineName());
        Rows rows = new Rows("per message", "", ">" + baseline, ">now", ">change", "verdict");
        compared.forEach(measured -> measured.before().ifPresent(before -> changed(rows, measured, before)));
        long same = compared.stream()
                .filter(measured -> measured.before().equals(Optional.of(measured.steady())))
                .count();
        String others = same == 0
                ? ""
                : PlainText.counted(same, "scenario") + (same == 1 ? " costs" : " cost") + " exactly what "
                        + (same == 1 ? "it" : "they") + " did in " + baseline + ".\n";
        return rows.text() + (rows.isEmpty() || others.isEmpty() ? "" : "\n") + others;
    }

    private static void changed(Rows rows, Measured measured, Amounts baseline) {
        boolean first = true;
        for (Metric metric : Metric.values()) {
            Amount now = measured.steady().of(metric);
            Amount before = baseline.of(metric);
            if (!now.equals(before)) {
                rows.add(
                        first ? Literal.code(measured.name()) : "",
                        metric.displayName(),
                        Numbers.perMessage(before),
                        Numbers.cost(now),
                        change(now.minus(before), before),
                        first ? VerdictFormatter.of(measured) : "");
                first = false;
            }
        }
    }

    private static String change(Amount more, Amount before) {
        String growth = Numbers.growth(more, before);
        return Numbers.signed(more) + (growth.isEmpty() ? "" : " (" + growth + ")");
    }

    private static String steady(ReportDocument report) {
        Rows rows = new Rows("per message", ">instructions", ">objects", ">bytes", "verdict");
        for (Measured measured : report.measured()) {
            List<String> cells = new ArrayList<>(List.of(Literal.code(measured.name())));
            addSteady(cells, measured);
            cells.add(VerdictFormatter.of(measured));
            rows.add(cells.toArray(String[]::new));
        }
        return rows.text();
    }

    /** Every scenario with steady and cold numbers, and the surcharges. */
    static String all(ReportDocument report) {
        Rows rows = new Rows(
                "scenario",
                ">instructions",
                ">objects",
                ">bytes",
                ">cold instructions",
                ">cold objects",
                ">cold bytes",
                "numbers",
                "verdict");
        for (Measured measured : report.measured()) {
            List<String> cells = new ArrayList<>(List.of(Literal.code(measured.name())));
            addSteady(cells, measured);
            for (Metric metric : Metric.values()) {
                cells.add(Numbers.whole(metric.of(measured.costs().cold())));
            }
            cells.addAll(List.of(ExactnessFormatter.word(measured), VerdictFormatter.of(measured)));
            rows.add(cells.toArray(String[]::new));
        }
        return rows.isEmpty() ? "" : rows.text() + surcharges(report);
    }

    private static void addSteady(List<String> cells, Measured measured) {
        for (Metric metric : Metric.values()) {
            cells.add(Numbers.cost(measured.steady().of(metric)));
        }
    }

    private static String surcharges(ReportDocument report) {
        Rows rows = new Rows("more per message", ">instructions", ">objects", ">bytes");
        for (ReportDocument.Surplus surplus : report.surcharges()) {
            List<String> cells = new ArrayList<>();
            cells.add(Literal.code(surplus.upper()) + " over " + Literal.code(surplus.lower()));
            for (Metric metric : Metric.values()) {
                cells.add(Numbers.signed(surplus.more().of(metric)));
            }
            rows.add(cells.toArray(String[]::new));
        }
        return rows.isEmpty() ? "" : "\n" + rows.text();
    }
}
