package dev.postage.report.render.terminal;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Metric;
import dev.postage.report.document.JarChange;
import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.render.text.PlainText;
import dev.postage.report.verdict.MethodGrowth;
import java.util.List;
import java.util.stream.Stream;

/** Which jars differ from those of the baseline, before any number, and what may make the two sides different work. */
final class UpgradeRows {
    private static final int MOST = 5;

    private UpgradeRows() {}

    static void jars(ReportDocument report, Page page) {
        List<JarChange> jars = report.upgrade().map(Upgrade::jars).orElse(List.of());
        jars.forEach(jar -> page.line(jar.named() ? Style.STRONG : Style.PLAIN, "  " + jar));
        if (!jars.isEmpty()) {
            page.blank();
        }
    }

    /** Both figures and their difference for each scenario that has a base, whether or not its limits hold. */
    static void figures(ReportDocument report, Page page) {
        List<Measured> compared = report.measured().stream()
                .filter(measured -> measured.before().isPresent())
                .toList();
        if (report.upgrade().isEmpty() || compared.isEmpty()) {
            return;
        }
        page.section(Style.STRONG, "Before and after, per message");
        Grid grid = new Grid("  ");
        grid.row(
                Cell.left(""),
                Cell.right(PlainText.printable(compared.get(0).judgement().baselineName()))
                        .styled(Style.FAINT),
                Cell.right("now").styled(Style.FAINT),
                Cell.right("change").styled(Style.FAINT));
        for (Measured measured : compared) {
            grid.row(Cell.left(PlainText.printable(measured.name())).over(6));
            Stream.of(Metric.values()).forEach(metric -> grid.row(figures(measured, metric)));
        }
        page.grid(grid);
    }

    private static Cell[] figures(Measured measured, Metric metric) {
        Amount before = measured.before().orElseThrow().of(metric);
        Amount now = measured.steady().of(metric);
        Amount more = now.minus(before);
        boolean same = more.difference() == 0;
        return new Cell[] {
            Cell.left("  " + (metric.displayName())),
            Cell.right(Numbers.cost(before)),
            Cell.right(Numbers.cost(now)),
            Cell.right(same ? "none" : Numbers.signed(more)),
            Cell.right(same ? "" : Numbers.growth(more, before))
        };
    }

    /** What a message costs less in, since a broken limit names only what it costs more in. */
    static void shrunk(ReportDocument report, Page page) {
        if (report.upgrade().isEmpty()) {
            return;
        }
        for (Measured measured : report.measured()) {
            List<MethodGrowth> less = measured.causes().changedMethods().stream()
                    .flatMap(List::stream)
                    .filter(growth -> growth.more().instructions() < 0)
                    .limit(MOST)
                    .toList();
            if (measured.verdict() == Word.BREACH && !less.isEmpty()) {
                page.blank();
                page.line(Style.STRONG, measured.name());
                page.line("  Methods that shrank or went, per message:");
                MethodRows.methods(less, measured.messages(), page);
            }
        }
    }

    static void notes(ReportDocument report, Page page) {
        List<String> notes = report.upgrade().map(Upgrade::notes).orElse(List.of());
        if (!notes.isEmpty()) {
            page.section(Style.STRONG, "To know before you believe it");
        }
        notes.forEach(note -> page.line(Style.DOUBTFUL, "  " + note));
    }
}
