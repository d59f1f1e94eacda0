package dev.postage.report.render.terminal;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.Amounts;
import dev.postage.report.document.Fresh;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.verdict.Changes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What has changed since the baseline in scenarios that broke no limit; those that did say it beside their limits. */
final class ChangeRows {
    private static final int MOST_NAMED = 5;

    private ChangeRows() {}

    static void print(ReportDocument report, Page page) {
        List<Measured> same = new ArrayList<>();
        List<Measured> changed = new ArrayList<>();
        for (Measured measured : report.measured()) {
            if (measured.verdict() != Word.BREACH) {
                changes(report, measured).ifPresent(changes -> (changes.any() ? changed : same).add(measured));
            }
        }
        if (same.isEmpty() && changed.isEmpty()) {
            return;
        }
        Measured any = changed.isEmpty() ? same.get(0) : changed.get(0);
        page.section(Style.STRONG, "Since baseline " + any.judgement().baselineName());
        changed.forEach(measured -> changed(report, measured, page));
        if (!same.isEmpty()) {
            page.blank();
            page.line(unchanged(same, changed.isEmpty()));
        }
    }

    private static Optional<Changes> changes(ReportDocument report, Measured measured) {
        // the results of tests reach an upgrade as JSON, which keeps only the methods
        Optional<Changes> stored = report.upgrade()
                .flatMap(upgrade -> measured.causes().changedMethods())
                .map(methods -> new Changes(methods.stream().limit(MOST_NAMED).toList(), List.of()));
        return measured.fresh()
                .map(Fresh::changes)
                .orElse(stored)
                .filter(changes -> measured.before().isPresent());
    }

    private static void changed(ReportDocument report, Measured measured, Page page) {
        page.blank();
        page.line(Style.STRONG, measured.name());
        measured.before().ifPresent(before -> page.line("  Per message: " + totals(measured.steady(), before) + "."));
        behind(changes(report, measured).orElseThrow(), measured.messages(), page);
    }

    /** The methods and types that have changed. */
    static void behind(Changes changes, long messages, Page page) {
        if (!changes.methods().isEmpty()) {
            page.line("  Methods that changed most, per message:");
            MethodRows.methods(changes.methods(), messages, page);
        }
        if (!changes.types().isEmpty()) {
            page.line("  Allocated types that changed most, per message:");
            MethodRows.types(changes.types(), messages, page);
        }
    }

    /** How much more or less a message costs by each metric. */
    static String totals(Amounts now, Amounts before) {
        return Stream.of(Metric.values())
                .map(metric -> total(metric, now.of(metric), before.of(metric)))
                .collect(Collectors.joining(", "));
    }

    private static String total(Metric metric, Amount now, Amount before) {
        return Numbers.signed(now.minus(before)) + " " + metric.displayName();
    }

    private static String unchanged(List<Measured> same, boolean all) {
        boolean varies =
                same.stream().anyMatch(measured -> measured.certainty().range().isPresent());
        String who = same.size() <= MOST_NAMED
                ? same.stream().map(Measured::name).collect(Collectors.joining(", "))
                : PlainText.counted(same.size(), all ? "scenario" : "other scenario");
        return "  Nothing has changed in " + who + (varies ? " by more than it varies." : ".");
    }
}
