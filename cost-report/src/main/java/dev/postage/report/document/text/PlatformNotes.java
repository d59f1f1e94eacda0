package dev.postage.report.document.text;

import dev.postage.report.cost.Amount;
import dev.postage.report.cost.MetricId;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.runs.Counts;
import dev.postage.report.verdict.platform.PlatformEffect;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says that a baseline comes from another platform, and what that has left unchecked. */
public final class PlatformNotes {
    private static final int MAX_NAMED = 3;

    private PlatformNotes() {}

    /** The notes on all scenarios of a report. What they have in common is said once. */
    public static List<String> notes(ReportDocument report) {
        List<String> adjusted =
                report.measured().stream().flatMap(PlatformNotes::adjustment).toList();
        Stream<String> general = report.measured().stream()
                .flatMap(measured -> effect(measured).stream()
                        .flatMap(effect -> notes(
                                effect,
                                measured.comesFromTest()
                                        ? "The baseline"
                                        : "Baseline " + measured.judgement().baselineName())
                                .stream()));
        return Stream.concat(
                        general.distinct(),
                        listed("Put down to the platform, and left out of the check: ", adjusted, "."))
                .toList();
    }

    /** JSON of earlier releases has only the baseline's JDK. */
    private static Optional<PlatformEffect> effect(Measured measured) {
        return measured.metricDetails()
                .otherPlatform()
                .or(() -> measured.judgement()
                        .baseline()
                        .flatMap(Judgement.Earlier::otherBuild)
                        .map(build -> new PlatformEffect(
                                "Java " + build.java(), List.of(), Optional.empty(), List.of(), List.of())));
    }

    private static Stream<String> adjustment(Measured measured) {
        Counts added = measured.metricDetails()
                .otherPlatform()
                .flatMap(PlatformEffect::added)
                .orElse(Counts.ZERO);
        List<MetricId> moved = measured.judgement().limits().stream()
                .filter(check -> check.limit().needsBaseline())
                .map(check -> check.limit().measure().id())
                .filter(metric -> !metric.type().isTime() && 10 * Math.abs(metric.of(added)) >= measured.messages())
                .distinct()
                .toList();
        return moved.isEmpty()
                ? Stream.empty()
                : Stream.of(MetricFormatter.list(
                                moved, metric -> Numbers.signed(new Amount(metric.of(added), measured.messages())))
                        + " inside the JDK (" + measured.name() + ")");
    }

    /**
     * The notes on one baseline.
     *
     * @param baseline what to call it at the start of a sentence
     */
    public static List<String> notes(PlatformEffect effect, String baseline) {
        List<String> missing =
                effect.missingMetrics().stream().map(MetricId::displayName).toList();
        return Stream.of(
                        Stream.of(baseline + " comes from another platform (" + effect.origin() + ")."),
                        listed(
                                "Cannot tell the effect of your change from that of the platform in: ",
                                effect.unclear(),
                                ". Check the change on the baseline's platform, and save the baseline there."),
                        Stream.of("NOT CHECKED, because the baseline has no counts from there: "
                                        + PlainText.enumerated(missing) + ".")
                                .filter(note -> !missing.isEmpty()),
                        listed(
                                "Growth inside the JDK was put down to the platform, and left out of the check: ",
                                effect.excused(),
                                "."))
                .flatMap(notes -> notes)
                .toList();
    }

    private static Stream<String> listed(String start, List<String> items, String end) {
        return items.isEmpty()
                ? Stream.empty()
                : Stream.of(start + PlainText.abridged(items, "; ", MAX_NAMED, "count") + end);
    }
}
