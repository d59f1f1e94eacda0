package dev.postage.report.document.format;

import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.Finding;
import dev.postage.report.document.Measured;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.section.comparison.Annotation;
import dev.postage.report.document.section.comparison.Annotation.Place;
import dev.postage.report.document.section.comparison.FindingView;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.GrowthFormatter;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricWords;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Collects the source lines behind the broken limits and notices of a report. */
final class Annotations {
    private Annotations() {}

    /** One annotation for each line, however many scenarios and tests it fails, in the order of the report. */
    static List<Annotation> of(ReportDocument report) {
        Map<Place, Annotation> byPlace = new LinkedHashMap<>();
        Stream.of(
                        ofFindings(report, Predicate.not(Finding::followsRows)),
                        report.measured().stream()
                                .filter(measured -> Account.of(measured) != Account.Result.ACCEPTED)
                                .flatMap(Annotations::of),
                        report.suites().stream()
                                .flatMap(suite -> Stream.of(of(suite, true), of(suite, false), outsideRows(suite))
                                        .flatMap(each -> each)),
                        ofFindings(report, Finding::followsRows))
                .flatMap(each -> each)
                .sorted(Comparator.comparing(annotation -> annotation.level() == Annotation.Level.NOTICE))
                .forEach(annotation -> byPlace.merge(annotation.place(), annotation, Annotation::plus));
        return List.copyOf(byPlace.values());
    }

    private static Stream<Annotation> ofFindings(ReportDocument report, Predicate<Finding> chosen) {
        return FindingView.of(report, chosen).stream().flatMap(FindingView::annotations);
    }

    private static Stream<Annotation> of(Measured measured) {
        List<Annotation> classes = SizeDiagnosis.worseClasses(measured).stream()
                .flatMap(worse -> worse.curve().lines().stream()
                        .limit(1)
                        .map(Curve.LineTerm::line)
                        .map(line -> new Annotation(
                                Place.of(line),
                                line.description(),
                                List.of(measured.name()),
                                List.of(worse.sentence().plain()),
                                Annotation.Level.CULPRIT)))
                .toList();
        return Stream.concat(
                classes.stream(), SizeDiagnosis.explainsAll(measured) ? Stream.empty() : culprits(measured));
    }

    private static Stream<Annotation> culprits(Measured measured) {
        List<LineCost> lines = measured.culprits().lines().stream()
                .filter(line -> !line.file().isEmpty())
                .toList();
        // without a baseline, the further lines are merely expensive
        Stream<LineCost> suspects = measured.culprits().compared()
                ? lines.stream().flatMap(line -> Stream.concat(Stream.of(line), line.mostlyAt().stream()))
                : lines.stream().limit(1);
        return suspects.map(line -> new Annotation(
                Place.of(line),
                line.description(),
                List.of(measured.name()),
                List.of(LineFormatter.culprit(measured, line)
                        + (measured.culprits().cold() ? " in the cold start of " : " per message in ")
                        + measured.name()),
                line.equals(lines.get(0)) ? Annotation.Level.CULPRIT : Annotation.Level.SUSPECT));
    }

    /** A changed library has no source file, and so no annotation. */
    private static Stream<Annotation> of(TestSuite suite, boolean failing) {
        CauseFormatter formatter = new CauseFormatter(List.of(suite));
        Map<TestSuite.TestName, List<TestSuite.Check>> exceeded = suite.exceeded(failing);
        return (failing ? suite.causes() : suite.notices())
                .stream().filter(cause -> cause.code().file().isPresent()).map(cause -> {
                    ChangedCode code = cause.code();
                    String sentence = CauseFormatter.name(code) + formatter.afterName(cause);
                    return new Annotation(
                            Place.of(code, code.line().orElse(1)),
                            "",
                            cause.tests().stream().map(TestSuite.TestName::name).toList(),
                            Stream.concat(Stream.of(sentence), growth(cause, exceeded))
                                    .toList(),
                            failing ? Annotation.Level.CULPRIT : Annotation.Level.NOTICE);
                });
    }

    private static Stream<Annotation> outsideRows(TestSuite suite) {
        return GrowthFormatter.byPart(suite.checked().outside()).stream()
                .flatMap(grown -> grown.get(0).site().filter(site -> site.file().isPresent()).stream()
                        .map(site -> new Annotation(
                                new Place(
                                        site.className(),
                                        site.method().orElse(""),
                                        site.file().orElseThrow(),
                                        site.line().orElse(1)),
                                "",
                                List.of("the work "
                                        + GrowthFormatter.where(grown.get(0).part())),
                                List.of(GrowthFormatter.sentence(grown)),
                                grown.get(0).fails() ? Annotation.Level.CULPRIT : Annotation.Level.NOTICE)));
    }

    private static Stream<String> growth(
            TestSuite.Cause cause, Map<TestSuite.TestName, List<TestSuite.Check>> exceeded) {
        return cause.tests().stream()
                .limit(1)
                .flatMap(test -> exceeded.getOrDefault(test, List.of()).stream())
                .flatMap(check -> check.baseline().stream()
                        .map(before -> check.name() + ": "
                                + MetricWords.change(check.measure().id(), before, check.actual())));
    }
}
