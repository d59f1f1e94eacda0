package dev.postage.report.document.section.comparison;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.JarChange;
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
import dev.postage.report.document.section.table.MethodTables;
import dev.postage.report.document.section.table.Sides;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.PlainText;
import dev.postage.report.verdict.MethodGrowth;
import java.util.ArrayList;
import java.util.List;

/** The sections that only a comparison of library versions has. They are empty for other reports. */
public final class UpgradeSections {
    private static final int MAX_METHODS = 5;
    private static final int MAX_JARS = 3;

    private UpgradeSections() {}

    /** The jars that differ, with those that the user named in bold. */
    public static Section jars(ReportDocument report) {
        List<Text> jars = report.upgrade().map(Upgrade::jars).orElse(List.of()).stream()
                .map(jar -> Text.code(jar.toString()).in(jar.named() ? Tone.STRONG : Tone.PLAIN))
                .toList();
        return new Content()
                .indented(new Content().items("jar", jars))
                .toSection("Jars that differ", Tone.STRONG, Prominence.DETAIL);
    }

    /** The notes on how the two sides were measured. */
    public static Section background(ReportDocument report) {
        return new Content()
                .items(Tone.FAINT, report.upgrade().map(Upgrade::background).orElse(List.of()))
                .toUntitledSection("How the sides were compared", Prominence.DETAIL);
    }

    /** The methods that became cheaper, because a broken limit names only those that grew. */
    public static Section shrunk(ReportDocument report) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            List<MethodGrowth> cheaper = measured.causes().changedMethods().orElse(List.of()).stream()
                    .filter(growth -> growth.more().instructions() < 0)
                    .limit(MAX_METHODS)
                    .toList();
            if (report.upgrade().isPresent() && measured.verdict() == Word.BREACH && !cheaper.isEmpty()) {
                Table table = new MethodTables(
                                MetricFormatter.primary(MetricFormatter.compared(measured)), measured.messages())
                        .methods(cheaper, Metric.INSTRUCTIONS);
                content.subsection(
                        measured.name(),
                        new Content()
                                .labelled("Methods that became cheaper or are no longer called, per message:", table));
            }
        }
        return content.toUntitledSection("What became cheaper", Prominence.DETAIL);
    }

    /** Reasons why the two sides may not have done the same work. Between commits, the user may not know which jars changed. */
    public static List<String> warnings(ReportDocument report) {
        Upgrade upgrade = report.upgrade().orElse(Upgrade.of(List.of(), List.of()));
        List<String> warnings = new ArrayList<>(upgrade.notes());
        warnings.removeAll(upgrade.background());
        if (Sides.newLibraryVersion(report).isEmpty() && !upgrade.jars().isEmpty()) {
            warnings.add("Jars that differ: "
                    + PlainText.abridged(
                            upgrade.jars().stream().map(JarChange::toString).toList(), ", ", MAX_JARS, "jar")
                    + ".");
        }
        return warnings;
    }
}
