package dev.postage.report.render.terminal;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.Figures;
import dev.postage.report.cost.Measure;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.Phase;
import dev.postage.report.render.text.IncomparabilityFormatter;
import dev.postage.report.render.text.Numbers;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.BaselineUpdate;
import dev.postage.report.verdict.Changes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a baseline says before and after it is saved anew, for who has to agree to that. */
public final class RenewalTable {
    private RenewalTable() {}

    /**
     * Renders old and new numbers of each scenario, and the methods behind a difference; ends with a line feed.
     *
     * @param baseline its name
     * @param coloured whether to use ANSI colours; the text is the same without them
     */
    public static String render(String baseline, List<BaselineUpdate> renewed, boolean coloured) {
        Page page = new Page(coloured);
        page.section(Style.STRONG, "Baseline " + baseline + ", before and now");
        renewed.forEach(each -> scenario(each, page));
        page.blank();
        return page.text();
    }

    private static void scenario(BaselineUpdate renewed, Page page) {
        page.blank();
        page.line(Style.STRONG, renewed.scenario());
        if (renewed.before().isEmpty()) {
            page.line("  New in this baseline.");
            return;
        }
        BaselineUpdate.Earlier before = renewed.before().get();
        before.conditions().forEach(difference -> page.line("  " + IncomparabilityFormatter.difference(difference)));
        Grid grid = new Grid("  ");
        grid.row(
                Cell.empty(),
                Cell.right("before").styled(Style.FAINT),
                Cell.right("now").styled(Style.FAINT),
                Cell.right("change").styled(Style.FAINT).over(2));
        Stream.of(Phase.STEADY, Phase.COLD)
                .flatMap(phase -> Stream.of(Metric.values()).map(metric -> new Measure(phase, metric)))
                .forEach(measure -> grid.row(row(measure, before.figures(), renewed.now())));
        page.grid(grid);
        before.changes().ifPresent(changes -> causes(changes, before.jdk(), renewed.now(), page));
    }

    private static void causes(Changes changes, Counts jdk, Figures now, Page page) {
        if (!changes.any()) {
            page.line("  No method costs a message anything else, or none more than it varies.");
            return;
        }
        page.line("  Of that in classes of the JDK, per message: "
                + Stream.of(Metric.values())
                        .map(metric ->
                                Numbers.signed(new Amount(metric.of(jdk), now.messages())) + " " + metric.displayName())
                        .collect(Collectors.joining(", "))
                + ".");
        ChangeRows.behind(changes, now.messages(), page);
    }

    private static Cell[] row(Measure measure, Figures before, Figures now) {
        Amount earlier = before.amount(measure);
        Amount later = now.amount(measure);
        boolean steady = measure.phase() == Phase.STEADY;
        return new Cell[] {
            Cell.left(measure.displayName()),
            Cell.right(steady ? Numbers.perMessage(earlier) : Numbers.whole(earlier.difference())),
            Cell.right(steady ? Numbers.perMessage(later) : Numbers.whole(later.difference())),
            Cell.right(comparable(earlier, later) ? signed(later.minus(earlier), steady) : ""),
            Cell.right(comparable(earlier, later) ? Numbers.growth(later.minus(earlier), earlier) : "")
        };
    }

    private static boolean comparable(Amount earlier, Amount later) {
        return earlier.messages() == later.messages() && earlier.compareTo(later) != 0;
    }

    private static String signed(Amount more, boolean steady) {
        return steady
                ? Numbers.signed(more)
                : (more.difference() < 0 ? "-" : "+") + Numbers.whole(Math.abs(more.difference()));
    }
}
