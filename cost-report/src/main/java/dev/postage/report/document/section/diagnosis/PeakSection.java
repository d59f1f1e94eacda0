package dev.postage.report.document.section.diagnosis;

import dev.postage.report.cost.Peak;
import dev.postage.report.document.layout.Content;
import dev.postage.report.document.layout.Prominence;
import dev.postage.report.document.layout.Section;
import dev.postage.report.document.layout.Text;
import dev.postage.report.document.text.MetricFormatter;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Measured;
import dev.postage.report.result.PeakDetails;
import dev.postage.report.result.Result;
import dev.postage.report.runs.LineCost;
import java.util.ArrayList;
import java.util.List;

/** The peak memory of a message, with its error and the lines that allocated it. */
public final class PeakSection {
    private PeakSection() {}

    /** For the scenarios whose peak breaks no limit. Somebody has asked for it, so it is shown in any case. */
    public static Section of(Result report) {
        Content content = new Content();
        for (Measured measured : report.measured()) {
            if (!isBroken(measured)) {
                content.add(content(measured, report.scenarios().size() == 1 ? "" : " in " + measured.name()));
            }
        }
        return content.toUntitledSection("Peak memory", Prominence.FINDING);
    }

    /** Empty unless a limit on the peak is broken. */
    static Content ofBreach(Measured measured) {
        return isBroken(measured) ? content(measured, "") : new Content();
    }

    private static boolean isBroken(Measured measured) {
        return MetricFormatter.broken(measured).contains(Peak.METRIC);
    }

    private static Content content(Measured measured, String where) {
        if (measured.metricDetails().peak().isEmpty() || !measured.steady().has(Peak.METRIC)) {
            return new Content();
        }
        PeakDetails peak = measured.metricDetails().peak().get();
        long bytes = Numbers.value(measured.steady().of(Peak.METRIC)).longValue();
        String sentence = "Peak memory" + where + ": " + Numbers.whole(bytes) + " bytes"
                + (peak.error() == 0 ? " exactly" : ", or up to " + Numbers.whole(peak.error()) + " more");
        List<Text> lines = new ArrayList<>();
        for (LineCost line : peak.lines()) {
            long percent = Math.round(100.0 * Peak.METRIC.of(line.counts()) / Math.max(1, bytes));
            lines.add(Text.code(line.position()).then(": about " + Numbers.percent(percent)));
        }
        return lines.isEmpty()
                ? new Content().paragraph(sentence + ".")
                : new Content().labelled(sentence + ". It was allocated by:", new Content().items("line", lines));
    }
}
