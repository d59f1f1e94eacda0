package dev.postage.report.document.section;

import dev.postage.report.document.Judgement.Word;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.Upgrade;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Table;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.layout.Tone;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.verdict.MethodGrowth;
import java.util.List;

/** The sections that only a comparison of library versions has. They are empty for other reports. */
final class UpgradeSections {
    private static final int MAX_METHODS = 5;

    private UpgradeSections() {}

    /** The jars that differ, with those that the user named in bold. */
    static Section jars(ReportDocument report) {
        List<Text> jars = report.upgrade().map(Upgrade::jars).orElse(List.of()).stream()
                .map(jar -> Text.code(jar.toString()).in(jar.named() ? Tone.STRONG : Tone.PLAIN))
                .toList();
        Content content = new Content().indented(new Content().items(jars));
        // at the very top of a terminal, the list speaks for itself
        return LineSections.culprits(report).content().isEmpty()
                ? content.toUntitledSection("Jars that differ", Prominence.LEAD)
                : content.toSection("Jars that differ", Tone.PLAIN, Prominence.LEAD);
    }

    /** The methods that became cheaper, because a broken limit names only those that grew. */
    static Section shrunk(ReportDocument report) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            List<MethodGrowth> cheaper = measured.causes().changedMethods().orElse(List.of()).stream()
                    .filter(growth -> growth.more().instructions() < 0)
                    .limit(MAX_METHODS)
                    .toList();
            if (report.upgrade().isPresent() && measured.verdict() == Word.BREACH && !cheaper.isEmpty()) {
                Table table = new MethodTables(
                                MetricFormatter.primary(MetricFormatter.compared(measured)), measured.messages())
                        .methods(cheaper);
                content.subsection(
                        measured.name(),
                        new Content()
                                .labelled("Methods that became cheaper or are no longer called, per message:", table));
            }
        }
        return content.toUntitledSection("What became cheaper", Prominence.FINDING);
    }

    /** Reasons why the two versions may not have done the same work. */
    static Section warnings(ReportDocument report) {
        List<String> warnings = report.upgrade().map(Upgrade::notes).orElse(List.of());
        return new Content()
                .indented(new Content().items(Tone.WARNING, warnings))
                .toSection("Caveats", Tone.STRONG, Prominence.FINDING);
    }
}
