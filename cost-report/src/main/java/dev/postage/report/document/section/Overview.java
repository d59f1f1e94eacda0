package dev.postage.report.document.section;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.layout.Block;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.section.suite.ModuleTable;
import dev.postage.report.document.text.PlainText;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Keeps the comparison of two commits to one screen, however many modules they have. Whatever it cuts moves to the details.
 *
 * @param brief false to cut nothing
 */
record Overview(ReportDocument report, boolean brief) {
    private static final int MAX_CAUSES = 2;
    private static final int MAX_NOTES = 4;
    private static final int MAX_MODULES = 8;
    private static final int MAX_MODULES_BESIDE_FINDINGS = 4;

    /** @param all a single list, or nothing */
    List<Section> notes(Content all) {
        if (brief
                && !all.isEmpty()
                && all.blocks().get(0) instanceof Block.Items list
                && list.items().size() > MAX_NOTES + 1) {
            List<Text> rest = list.items().subList(MAX_NOTES, list.items().size());
            return List.of(
                    new Content()
                            .items(list.items().subList(0, MAX_NOTES))
                            .paragraph("The details have " + rest.size() + " further notes.")
                            .toUntitledSection("Notes", Prominence.FINDING),
                    new Content().items(rest).toUntitledSection("Further notes", Prominence.DETAIL));
        }
        return List.of(all.toUntitledSection("Notes", Prominence.FINDING));
    }

    /** @param all has a gap before each cause and before the closing advice */
    List<Section> failures(Section all) {
        List<Block> blocks = all.content();
        int causes = (int) report.suites().stream()
                .flatMap(suite -> suite.causes().stream())
                .map(TestSuite.Cause::code)
                .distinct()
                .count();
        if (!brief || causes <= MAX_CAUSES) {
            return List.of(all);
        }
        int[] gaps = IntStream.range(0, blocks.size())
                .filter(i -> blocks.get(i) instanceof Block.Gap)
                .toArray();
        Content first = new Content();
        blocks.subList(0, gaps[MAX_CAUSES]).forEach(first::add);
        first.paragraph("The details have " + PlainText.counted(causes - MAX_CAUSES, "further cause") + ".");
        blocks.subList(gaps[causes], blocks.size()).forEach(first::add);
        Content rest = new Content();
        blocks.subList(gaps[MAX_CAUSES], gaps[causes]).forEach(rest::add);
        return List.of(
                first.toSection(all.title().plain(), Tone.BAD, all.prominence()).withRemark(all.remark()),
                rest.toSection("Further causes", Tone.BAD, Prominence.DETAIL));
    }

    /** The table of modules. If it has to combine rows, the details have the whole table. */
    List<Section> modules() {
        ModuleTable table = new ModuleTable(report.suites());
        boolean failed = ReportSections.failures(report) > 0;
        int most = failed || ReportSections.hasNotices(report) ? MAX_MODULES_BESIDE_FINDINGS : MAX_MODULES;
        int all = report.suites().size();
        return brief && all > most
                ? List.of(
                        table.rows(most).toUntitledSection("Modules", Prominence.LEAD),
                        table.rows(all).toUntitledSection("All modules", Prominence.DETAIL))
                : List.of(table.rows(all)
                        .toUntitledSection("Modules", failed && all == 1 ? Prominence.DETAIL : Prominence.LEAD));
    }
}
