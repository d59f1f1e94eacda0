package dev.postage.report.document.section.diagnosis;

import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.Breaches;
import dev.postage.report.document.text.GrowthFormatter;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.TestSuite;
import dev.postage.report.verdict.LargeGrowth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The large growth that the limits of no row have caught: in startup, in the remainder, or in a metric without a limit. */
public final class GrowthSections {
    private GrowthSections() {}

    /** The notices open a report that passes, and follow the failures of any other. */
    public static Section notices(Result report, boolean passed) {
        Content content = new Content();
        report.measured().forEach(measured -> content.add(notices(measured)));
        content.add(ofSuites(report, false));
        return content.toSection("Large growth", Tone.WARNING, passed ? Prominence.LEAD : Prominence.FINDING)
                .withRemark("which does not fail the build");
    }

    public static Content notices(Measured measured) {
        List<Text> items = GrowthFormatter.byPart(measured.metricDetails().notices()).stream()
                .map(grown -> item(measured.name() + ": ", grown))
                .toList();
        return new Content()
                .items(items)
                .indented(SharedLocks.readLocks(measured))
                .indented(Breaches.ranked(measured).isEmpty() ? Blame.atStartup(measured) : new Content());
    }

    /** The growth outside the rows of all suites that fails, or else that which does not. */
    public static Content ofSuites(Result report, boolean failing) {
        // modules that run the same changed code would otherwise each repeat its notice
        Map<Object, List<Text>> byCause = new LinkedHashMap<>();
        for (TestSuite suite : report.suites()) {
            String label = suite.label()
                    .filter(_ -> report.suites().size() > 1)
                    .map(name -> name + ": ")
                    .orElse("");
            List<LargeGrowth> all = suite.checked().outside().stream()
                    .filter(growth -> growth.fails() == failing)
                    .toList();
            for (List<LargeGrowth> grown : GrowthFormatter.byPart(all)) {
                LargeGrowth first = grown.getFirst();
                Object cause = List.of(first.part(), failing || first.site().isEmpty() ? label : first.site());
                byCause.computeIfAbsent(cause, _ -> new ArrayList<>()).add(item(label, grown));
            }
        }
        List<Text> items = new ArrayList<>();
        for (List<Text> same : byCause.values()) {
            String others = " It also affects " + PlainText.counted(same.size() - 1, "other suite") + ".";
            items.add(same.size() == 1 ? same.getFirst() : same.getFirst().then(others));
        }
        return new Content().items(items);
    }

    private static Text item(String label, List<LargeGrowth> grown) {
        return Text.of(label + GrowthFormatter.sentence(grown)).then(site(grown.getFirst()));
    }

    private static Text site(LargeGrowth growth) {
        return growth.site()
                .map(site -> Text.of(" The likely cause is ")
                        .thenCode(GrowthFormatter.name(site))
                        .then("."))
                .orElse(Text.EMPTY);
    }
}
