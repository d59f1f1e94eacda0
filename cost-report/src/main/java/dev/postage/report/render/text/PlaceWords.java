package dev.postage.report.render.text;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.Fresh;
import dev.postage.report.document.Judgement;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says of numbers that differ from a baseline's what else is different where they were measured. */
public final class PlaceWords {
    private static final Map<String, String> WORDS = Map.of(
            "host", "another host name",
            "user", "another user name",
            "home", "another home",
            "folder", "another working directory",
            "path", "another PATH",
            "temporary", "another TMPDIR");

    private PlaceWords() {}

    public static List<String> notes(ReportDocument report) {
        List<String> lines = new ArrayList<>();
        for (Measured measured : report.measured()) {
            String places = measured.fresh().map(Fresh::otherPlaces).orElse(List.of()).stream()
                    .map(place -> WORDS.getOrDefault(place, place))
                    .collect(Collectors.joining(", "));
            if (!places.isEmpty() && differs(measured)) {
                lines.add(PlainText.printable(measured.name()) + ": the baseline was recorded with " + places
                        + "; a program that looks at it may cost something else there.");
            }
        }
        return lines;
    }

    private static boolean differs(Measured measured) {
        return measured.judgement()
                .baseline()
                .flatMap(Judgement.Earlier::steady)
                .filter(before -> Stream.of(Metric.values())
                        .anyMatch(metric -> measured.steady().of(metric).compareTo(before.of(metric)) != 0))
                .isPresent();
    }
}
