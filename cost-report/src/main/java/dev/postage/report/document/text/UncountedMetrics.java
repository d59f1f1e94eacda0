package dev.postage.report.document.text;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.MetricType;
import dev.postage.report.result.Measured;
import dev.postage.report.result.MetricDetails;
import dev.postage.report.result.Result;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Names the metrics that could not be counted, with one line for each reason. */
public final class UncountedMetrics {
    private static final int MAX_NAMED = 3;

    private UncountedMetrics() {}

    /** The lines for all scenarios of a report. A line names its scenarios unless it applies to all. */
    public static List<String> notes(Result report) {
        List<String> lines = new ArrayList<>();
        ScenarioNotes.namesByValue(report, measured -> notes(measured).stream()).forEach((note, names) -> {
            boolean all = names.size() == report.measured().size();
            lines.add(all ? note : PlainText.abridged(names, ", ", MAX_NAMED, "scenario") + ": " + note);
        });
        return lines;
    }

    private static List<String> notes(Measured measured) {
        MetricDetails details = measured.metricDetails();
        // the engine spends no JVM on retained memory while the other counts are exactly those of the baseline
        List<MetricId> unchecked = details.skippedDefaults().stream()
                .filter(metric ->
                        !metric.type().isRetained() || details.uncounted().containsKey(metric.label()))
                .toList();
        List<String> notes = notes(details.uncounted(), unchecked);
        if (lacksRunForRetainedMemory(measured)) {
            notes.add("Retained memory was not measured, because that takes three runs, such as --at 1,1000,2000.");
        }
        return notes;
    }

    private static boolean lacksRunForRetainedMemory(Measured measured) {
        List<MetricId> builtIn = MetricFormatter.builtIn(measured.metrics());
        return measured.costs().runs().size() == 2
                && !measured.comesFromTest()
                && !ExactnessFormatter.isFromOneJvm(measured)
                && !builtIn.isEmpty()
                && builtIn.stream().noneMatch(metric -> metric.type().isRetained());
    }

    /**
     * The lines for one scenario or suite.
     *
     * @param reasons by the label of a metric
     * @param limited metrics that have a limit, which therefore went unchecked
     */
    public static List<String> notes(Map<String, String> reasons, List<MetricId> limited) {
        Map<String, List<String>> labelsByReason = new LinkedHashMap<>();
        Map<String, String> shown = new LinkedHashMap<>(reasons);
        // it has a note of its own
        shown.remove(MetricType.COMPILED_BYTES.key());
        // many JVMs lack these by design, so they only matter if a limit goes unchecked
        Stream.of(MetricType.LOCKS_SHARED, MetricType.LOCKS_INSTRUCTIONS, MetricType.LOCKS_READ)
                .filter(type -> limited.stream().noneMatch(metric -> metric.type() == type))
                .forEach(type -> shown.remove(type.key()));
        shown.forEach((label, reason) ->
                labelsByReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(label));
        List<String> notes = new ArrayList<>();
        labelsByReason.forEach((reason, labels) ->
                notes.add("Could not count " + PlainText.enumerated(labels) + ": " + PlainText.withFullStop(reason)));
        if (!limited.isEmpty()) {
            notes.add("NOT CHECKED, because they were not measured: the limits on "
                    + PlainText.enumerated(limited.stream().map(MetricId::label).toList()) + ".");
        }
        return notes;
    }
}
