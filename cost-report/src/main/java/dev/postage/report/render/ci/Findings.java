package dev.postage.report.render.ci;

import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.lines.LineCost;
import dev.postage.report.render.ci.Finding.Place;
import dev.postage.report.render.text.LineFormatter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects the source lines behind the broken limits of a report. */
final class Findings {
    private Findings() {}

    /** One finding for each line, however many scenarios and tests it fails, in the order of the report. */
    static List<Finding> of(ReportDocument report) {
        Map<Place, Finding> byPlace = new LinkedHashMap<>();
        report.measured().stream()
                .flatMap(Findings::of)
                .forEach(finding -> byPlace.merge(finding.place(), finding, Finding::plus));
        return List.copyOf(byPlace.values());
    }

    private static Stream<Finding> of(Measured measured) {
        List<LineCost> lines = measured.culprits().lines();
        // without a baseline, the further lines are merely expensive
        Stream<LineCost> suspects = measured.culprits().compared()
                ? lines.stream().flatMap(line -> Stream.concat(Stream.of(line), line.mostlyAt().stream()))
                : lines.stream().limit(1);
        return suspects.map(line -> new Finding(
                new Place(line.className(), line.method(), line.file(), line.line()),
                line.description(),
                List.of(measured.name()),
                List.of(LineFormatter.culprit(measured, line) + " per message in " + measured.name()),
                line.equals(lines.get(0))));
    }
}
