package dev.postage.report.document;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Metric;
import dev.postage.report.cost.code.changes.CodeChange;
import dev.postage.report.cost.lines.LineCost;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.format.CodeQualityJson;
import dev.postage.report.document.format.GitHubAnnotations;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.JUnitXml;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.SourceLookup;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.section.EarlyVerdict;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.MethodKey;
import dev.postage.report.verdict.ExitCode;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.accept.AcceptLine;
import dev.postage.report.verdict.accept.Acceptance;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What must hold for every kind of finding. A new kind fails here until it has an example. */
final class FindingTest {
    private static final String CAUSE = "shop.Cart#total";
    private static final ChangedCode CODE = new ChangedCode(
            CodeChange.Kind.CHANGED,
            "shop.Cart",
            Optional.of("total"),
            Optional.of("()J"),
            Optional.of("Cart.java"),
            Optional.of(42));
    private static final SourceLookup SOURCES = (className, file) -> Optional.of("src/" + file);

    static Stream<Class<?>> kinds() {
        return Stream.of(Finding.class.getPermittedSubclasses());
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void failsAMergedReportWhicheverPartHasIt(Class<?> kind) throws DocumentException {
        ReportDocument with = comparison(failing(kind));

        assertThat(merged(with, comparison()).outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(merged(comparison(), with).outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(Finding.in(merged(with, with))).containsExactly(failing(kind));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void isAcceptedOnlyByItsOwnLine(Class<?> kind) throws DocumentException {
        ReportDocument report = merged(comparison(failing(kind)), comparison());
        Acceptance open = new Account(accepting(report)).acceptances().get(0);

        ReportDocument accepted = accepting(report, CAUSE + " " + open.suggested());

        assertThat(accepted.outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(new Account(accepted).acceptances()).singleElement().matches(Acceptance::accepted);
        assertThat(accepting(report, "shop.Cart#other " + open.suggested()).outcome())
                .isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(accepting(report, CAUSE + " +10%").outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void appearsInEveryFormat(Class<?> kind) throws DocumentException {
        ReportDocument report = merged(comparison(failing(kind)), comparison());

        assertThat(List.of(
                        TerminalReport.render(report, false),
                        MarkdownReport.render(report),
                        HtmlReport.render(report, List.of()),
                        JUnitXml.render(report),
                        String.join("\n", EarlyVerdict.findings(report))))
                .allSatisfy(text -> assertThat(text).contains("Cart.java:42"));
        assertThat(JUnitXml.render(report)).contains("failures=\"1\"");
        assertThat(GitHubAnnotations.render(report, SOURCES)).contains("::error file=src/Cart.java,line=42");
        assertThat(CodeQualityJson.render(report, SOURCES)).contains("src/Cart.java", "major");
    }

    @Test
    void aPossibleReadKeepsItsCallAndItsWayBesideAFailure() throws DocumentException {
        LineCost call = new LineCost(
                "shop.Prices", "of", "Prices.java", 7, "calls Jars.findById", Counts.ZERO, Optional.empty());
        LineCost loop = new LineCost(
                "shop.Stock", "list", "Stock.java", 9, "may query for each item", Counts.ZERO, Optional.of(call));
        Waste waste = new Waste(ItemWaste.POSSIBLE_READ, loop, "The loop gets there through Prices.of.");
        ReportDocument report = merged(
                comparison(newRead(), new QueryFinding(waste, "shop.Stock#list", false, Optional.empty())),
                comparison());

        assertThat(List.of(TerminalReport.render(report, false), MarkdownReport.render(report)))
                .allSatisfy(text -> assertThat(text.replaceAll("\\s+", " "))
                        .contains("Stock.java:9", "Prices.java:7", "Jars.findById", "gets there through Prices.of"));
    }

    private static Finding failing(Class<?> kind) {
        return Stream.<Finding>of(hotMethod(), newRead(), doubledMethod())
                .filter(kind::isInstance)
                .findFirst()
                .orElseThrow(() -> new AssertionError("add a failing example of " + kind));
    }

    private static HotMethod hotMethod() {
        HotMethod.Cost cost = new HotMethod.Cost(
                "CartTest.adds",
                Optional.of(new HotMethod.Totals(10, 10_000, 0, 0, 0)),
                new HotMethod.Totals(10, 30_000, 0, 0, 0),
                List.of(Metric.INSTRUCTIONS),
                Optional.empty(),
                Optional.of(new HotMethod.Cause(CODE, true, "")),
                Optional.empty());
        return new HotMethod(
                new MethodKey("shop.Till", "handle", "()V"), List.of(cost), List.of(), List.of(), List.of(), List.of());
    }

    private static QueryFinding newRead() {
        LineCost line =
                new LineCost("shop.Cart", "total", "Cart.java", 42, "reads each item", Counts.ZERO, Optional.empty());
        return new QueryFinding(new Waste(ItemWaste.READ, line, "Read them at once."), CAUSE, true, Optional.empty());
    }

    private static ChangedMethod doubledMethod() {
        ChangedMethod.Compared cost = new ChangedMethod.Compared(
                "tests",
                Optional.of(new ChangedMethod.Totals(10, 10_000, 0, 0, 0, 0)),
                new ChangedMethod.Totals(10, 30_000, 0, 0, 0, 0),
                false,
                Optional.empty(),
                false,
                false);
        return new ChangedMethod(
                CODE,
                List.of(cost),
                Optional.of(Metric.INSTRUCTIONS),
                true,
                Optional.empty(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    private static ReportDocument comparison(Finding... findings) {
        return ReportDocument.of(new Report(List.of(), false))
                .of(Finding.addAll(Upgrade.of(List.of(), List.of()), List.of(findings)));
    }

    /** The result as it is read back from its JSON. */
    private static ReportDocument merged(ReportDocument first, ReportDocument second) throws DocumentException {
        return ReportDocument.read(ReportDocument.merged(new TreeMap<>(Map.of("a", first, "b", second)))
                .json());
    }

    private static ReportDocument accepting(ReportDocument report, String... lines) {
        List<AcceptLine> parsed = Stream.of(lines)
                .map(line -> AcceptLine.parse("abc1234", AcceptLine.KEY + ": " + line)
                        .orElseThrow())
                .toList();
        return new AcceptedReport(report, parsed).accepted();
    }
}
