package dev.postage.report.document.format;

import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.document.Account;
import dev.postage.report.document.ChangedCode;
import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.HotMethod;
import dev.postage.report.document.Measured;
import dev.postage.report.document.QueryFinding;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.TestSuite;
import dev.postage.report.document.format.Finding.Place;
import dev.postage.report.document.section.comparison.HotSections;
import dev.postage.report.document.section.comparison.QuerySections;
import dev.postage.report.document.section.size.SizeDiagnosis;
import dev.postage.report.document.text.CauseFormatter;
import dev.postage.report.document.text.ChangedMethodWords;
import dev.postage.report.document.text.GrowthFormatter;
import dev.postage.report.document.text.LineFormatter;
import dev.postage.report.document.text.MetricWords;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Collects the source lines behind the broken limits and notices of a report. */
final class Findings {
    private Findings() {}

    /** One finding for each line, however many scenarios and tests it fails, in the order of the report. */
    static List<Finding> of(ReportDocument report) {
        Map<Place, Finding> byPlace = new LinkedHashMap<>();
        Stream.of(
                        HotMethod.in(report).stream().flatMap(Findings::of),
                        QueryFinding.in(report).stream().flatMap(Findings::of),
                        report.measured().stream()
                                .filter(measured -> Account.of(measured) != Account.Result.ACCEPTED)
                                .flatMap(Findings::of),
                        report.suites().stream()
                                .flatMap(suite -> Stream.of(of(suite, true), of(suite, false), outsideRows(suite))
                                        .flatMap(each -> each)),
                        ChangedMethod.in(report).stream().flatMap(Findings::of))
                .flatMap(each -> each)
                .sorted(Comparator.comparing(finding -> finding.level() == Finding.Level.NOTICE))
                .forEach(finding -> byPlace.merge(finding.place(), finding, Finding::plus));
        return List.copyOf(byPlace.values());
    }

    private static Stream<Finding> of(HotMethod method) {
        return HotSections.causes(method).stream().flatMap(cost -> {
            ChangedCode code = cost.cause().orElseThrow().code();
            return code.file().stream()
                    .map(file -> new Finding(
                            new Place(
                                    code.className(),
                                    code.method().orElse(""),
                                    file,
                                    code.line().orElse(1)),
                            cost.cause().orElseThrow().action(),
                            List.of(method.name()),
                            HotSections.sentences(method, cost),
                            Finding.Level.CULPRIT));
        });
    }

    private static Stream<Finding> of(QueryFinding query) {
        LineCost line = query.waste().line();
        return line.file().isEmpty()
                ? Stream.empty()
                : Stream.of(new Finding(
                        new Place(line.className(), line.method(), line.file(), line.line()),
                        line.description(),
                        List.of(query.cause()),
                        QuerySections.sentences(query.waste()),
                        query.fails() ? Finding.Level.CULPRIT : Finding.Level.NOTICE));
    }

    private static Stream<Finding> of(ChangedMethod method) {
        ChangedCode code = method.code();
        String name = new ChangedMethodWords(method).name();
        BiFunction<Integer, String, Finding> at = (line, text) -> new Finding(
                new Place(
                        code.className(), code.method().orElse(""), code.file().orElse(""), line),
                "",
                List.of(name),
                List.of(text),
                method.fails() && code.line().equals(Optional.of(line)) ? Finding.Level.CULPRIT : Finding.Level.NOTICE);
        return Stream.concat(
                new ChangedMethodWords(method)
                        .doubling().flatMap(text -> code.line().map(line -> at.apply(line, name + text))).stream(),
                method.advice().stream()
                        .map(advice -> at.apply(advice.line(), advice.problem() + " " + advice.remedy())));
    }

    private static Stream<Finding> of(Measured measured) {
        List<Finding> classes = SizeDiagnosis.worseClasses(measured).stream()
                .flatMap(worse -> worse.curve().lines().stream()
                        .limit(1)
                        .map(Curve.LineTerm::line)
                        .map(line -> new Finding(
                                new Place(line.className(), line.method(), line.file(), line.line()),
                                line.description(),
                                List.of(measured.name()),
                                List.of(worse.sentence().plain()),
                                Finding.Level.CULPRIT)))
                .toList();
        return Stream.concat(
                classes.stream(), SizeDiagnosis.explainsAll(measured) ? Stream.empty() : culprits(measured));
    }

    private static Stream<Finding> culprits(Measured measured) {
        List<LineCost> lines = measured.culprits().lines().stream()
                .filter(line -> !line.file().isEmpty())
                .toList();
        // without a baseline, the further lines are merely expensive
        Stream<LineCost> suspects = measured.culprits().compared()
                ? lines.stream().flatMap(line -> Stream.concat(Stream.of(line), line.mostlyAt().stream()))
                : lines.stream().limit(1);
        return suspects.map(line -> new Finding(
                new Place(line.className(), line.method(), line.file(), line.line()),
                line.description(),
                List.of(measured.name()),
                List.of(LineFormatter.culprit(measured, line)
                        + (measured.culprits().cold() ? " in the cold start of " : " per message in ")
                        + measured.name()),
                line.equals(lines.get(0)) ? Finding.Level.CULPRIT : Finding.Level.SUSPECT));
    }

    /** A changed library has no source file, and so no finding. */
    private static Stream<Finding> of(TestSuite suite, boolean failing) {
        CauseFormatter formatter = new CauseFormatter(List.of(suite));
        Map<TestSuite.TestName, List<TestSuite.Check>> exceeded = suite.exceeded(failing);
        return (failing ? suite.causes() : suite.notices())
                .stream().filter(cause -> cause.code().file().isPresent()).map(cause -> {
                    ChangedCode code = cause.code();
                    String sentence = CauseFormatter.name(code) + formatter.afterName(cause);
                    return new Finding(
                            new Place(
                                    code.className(),
                                    code.method().orElse(""),
                                    code.file().orElseThrow(),
                                    code.line().orElse(1)),
                            "",
                            cause.tests().stream().map(TestSuite.TestName::name).toList(),
                            Stream.concat(Stream.of(sentence), growth(cause, exceeded))
                                    .toList(),
                            failing ? Finding.Level.CULPRIT : Finding.Level.NOTICE);
                });
    }

    private static Stream<Finding> outsideRows(TestSuite suite) {
        return GrowthFormatter.byPart(suite.checked().outside()).stream()
                .flatMap(grown -> grown.get(0).site().filter(site -> site.file().isPresent()).stream()
                        .map(site -> new Finding(
                                new Place(
                                        site.className(),
                                        site.method().orElse(""),
                                        site.file().orElseThrow(),
                                        site.line().orElse(1)),
                                "",
                                List.of("the work "
                                        + GrowthFormatter.where(grown.get(0).part())),
                                List.of(GrowthFormatter.sentence(grown)),
                                grown.get(0).fails() ? Finding.Level.CULPRIT : Finding.Level.NOTICE)));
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
