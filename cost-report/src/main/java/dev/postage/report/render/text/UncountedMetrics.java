package dev.postage.report.render.text;

import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Measured;
import dev.postage.report.document.MetricDetails;
import dev.postage.report.document.ReportDocument;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Names the metrics that could not be counted, with one line for each reason. */
public final class UncountedMetrics {
    private static final int MAX_NAMED = 3;

    private UncountedMetrics() {}

    /** The lines for all scenarios of a report. A line names its scenarios unless it applies to all. */
    public static List<String> notes(ReportDocument report) {
        Map<String, List<String>> scenariosByNote = new LinkedHashMap<>();
        for (Measured measured : report.measured()) {
            MetricDetails details = measured.metricDetails();
            notes(details.uncounted(), details.skippedDefaults())
                    .forEach(note -> scenariosByNote
                            .computeIfAbsent(note, key -> new ArrayList<>())
                            .add(measured.name()));
        }
        return scenariosByNote.entrySet().stream()
                .map(note -> note.getValue().size() == report.measured().size()
                        ? note.getKey()
                        : PlainText.abridged(note.getValue(), ", ", MAX_NAMED) + ": " + note.getKey())
                .toList();
    }

    /**
     * The lines for one scenario or suite.
     *
     * @param reasons by the label of a metric
     * @param limited metrics that have a limit, which therefore went unchecked
     */
    public static List<String> notes(Map<String, String> reasons, List<MetricId> limited) {
        Map<String, List<String>> labelsByReason = new LinkedHashMap<>();
        reasons.forEach((label, reason) ->
                labelsByReason.computeIfAbsent(reason, key -> new ArrayList<>()).add(label));
        List<String> notes = new ArrayList<>();
        labelsByReason.forEach((reason, labels) ->
                notes.add("Could not count " + PlainText.enumerated(labels) + ": " + sentence(reason)));
        if (!limited.isEmpty()) {
            notes.add("NOT CHECKED, because they were not measured: the limits on "
                    + PlainText.enumerated(limited.stream().map(MetricId::label).toList()) + ".");
        }
        return notes;
    }

    /** The reason, ending with a full stop. */
    static String sentence(String reason) {
        return reason.endsWith(".") ? reason : reason + ".";
    }
}
