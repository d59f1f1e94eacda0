package dev.postage.report.document.format;

import dev.postage.report.document.section.comparison.Annotation;
import dev.postage.report.document.section.comparison.Annotation.Level;
import dev.postage.report.document.section.comparison.Annotation.Place;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.GrowthFormatter;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricWords;
import dev.postage.report.result.Finding;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.RowResult;
import dev.postage.report.result.TestSuite;
import dev.postage.report.runs.LineCost;
import dev.postage.report.verdict.LargeGrowth;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects the source lines responsible for the broken limits and notices of a report. */
final class LineAnnotations {
    private LineAnnotations() {}

    /** One annotation for each line, however many scenarios and tests it fails, in the order of the report. */
    static List<Annotation> of(Result report) {
        List<Annotation> all = new ArrayList<>(ofFindings(report, Predicate.not(Finding::followsRows)));
        for (Measured measured : report.measured()) {
            if (RowResult.of(measured) != RowResult.ACCEPTED) {
                addWorseClasses(measured, all);
                addCulprits(measured, all);
            }
        }
        for (TestSuite suite : report.suites()) {
            addCauses(suite, true, all);
            addCauses(suite, false, all);
            addOutsideRows(suite, all);
        }
        all.addAll(ofFindings(report, Finding::followsRows));
        all.sort(Comparator.comparing(annotation -> annotation.level() == Level.NOTICE));
        Map<Place, Annotation> byPlace = new LinkedHashMap<>();
        all.forEach(annotation -> byPlace.merge(annotation.place(), annotation, Annotation::plus));
        return List.copyOf(byPlace.values());
    }

    private static List<Annotation> ofFindings(Result report, Predicate<Finding> chosen) {
        return FindingView.of(report, chosen).stream()
                .flatMap(FindingView::annotations)
                .toList();
    }

    private static void addWorseClasses(Measured measured, List<Annotation> all) {
        for (SizeDiagnosis.WorseClass worse : SizeDiagnosis.worseClasses(measured)) {
            if (!worse.curve().contributors().lines().isEmpty()) {
                LineCost line = worse.curve().contributors().lines().getFirst().line();
                all.add(Annotation.of(
                        line, measured.name(), List.of(worse.sentence().plain()), Level.CULPRIT));
            }
        }
    }

    private static void addCulprits(Measured measured, List<Annotation> all) {
        if (SizeDiagnosis.explainsAll(measured)) {
            return;
        }
        List<LineCost> lines = measured.culprits().lines().stream()
                .filter(line -> !line.file().isEmpty())
                .toList();
        // without a baseline, the further lines are merely expensive
        Stream<LineCost> suspects = measured.culprits().compared()
                ? lines.stream().flatMap(line -> Stream.concat(Stream.of(line), line.mostlyAt().stream()))
                : lines.stream().limit(1);
        String where = (measured.culprits().cold() ? " in the cold start of " : " per message in ") + measured.name();
        for (LineCost line : suspects.toList()) {
            Level level = line.equals(lines.getFirst()) ? Level.CULPRIT : Level.SUSPECT;
            all.add(Annotation.of(
                    line, measured.name(), List.of(LineFormatter.culprit(measured, line) + where), level));
        }
    }

    /** A changed library has no source file, and so no annotation. */
    private static void addCauses(TestSuite suite, boolean failing, List<Annotation> all) {
        CauseFormatter formatter = new CauseFormatter(List.of(suite));
        Map<TestSuite.TestName, List<TestSuite.Check>> exceeded = suite.exceeded(failing);
        for (TestSuite.Cause cause : failing ? suite.causes() : suite.notices()) {
            if (cause.code().file().isPresent()) {
                List<String> tests =
                        cause.tests().stream().map(TestSuite.TestName::name).toList();
                List<String> details =
                        new ArrayList<>(List.of(formatter.sentence(cause).plain()));
                if (!tests.isEmpty()) {
                    for (TestSuite.Check check :
                            exceeded.getOrDefault(cause.tests().getFirst(), List.of())) {
                        MetricWords.change(check).ifPresent(change -> details.add(check.name() + ": " + change));
                    }
                }
                all.add(new Annotation(Place.of(cause.code()), "", tests, details, Level.of(failing)));
            }
        }
    }

    private static void addOutsideRows(TestSuite suite, List<Annotation> all) {
        for (List<LargeGrowth> grown : GrowthFormatter.byPart(suite.checked().outside())) {
            LargeGrowth first = grown.getFirst();
            List<String> subjects = List.of("the work " + GrowthFormatter.where(first.part()));
            List<String> details = List.of(GrowthFormatter.sentence(grown));
            first.site()
                    .filter(site -> site.file().isPresent())
                    .map(site -> new Annotation(Place.of(site), "", subjects, details, Level.of(first.fails())))
                    .ifPresent(all::add);
        }
    }
}
