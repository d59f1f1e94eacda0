package dev.postage.report.result;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.code.changes.CodeChange;
import dev.postage.report.cost.Metric;
import dev.postage.report.cost.methods.MethodWorkload;
import dev.postage.report.cost.waste.ItemWaste;
import dev.postage.report.cost.waste.Waste;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.CodeQualityJson;
import dev.postage.report.document.format.GitHubAnnotations;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.JUnitXml;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.SourceLookup;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.section.EarlyVerdict;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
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
        Result with = comparison(failing(kind));

        assertThat(merged(with, comparison()).outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(merged(comparison(), with).outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(merged(with, with).findings()).containsExactly(failing(kind));
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void isAcceptedOnlyByItsOwnLine(Class<?> kind) throws DocumentException {
        Result report = merged(comparison(failing(kind)), comparison());
        Acceptance open = accepting(report).acceptances().get(0);

        Result accepted = accepting(report, CAUSE + " " + open.suggested());

        assertThat(accepted.outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(accepted.acceptances()).singleElement().matches(Acceptance::accepted);
        assertThat(accepting(report, "shop.Cart#other " + open.suggested()).outcome())
                .isEqualTo(ExitCode.LIMIT_BREACHED);
        assertThat(accepting(report, CAUSE + " +10%").outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
    }

    @Test
    void aMethodThatIsTooLongFailsOnlyIfTestsRunIt() throws DocumentException {
        Result report = merged(comparison(newMethod(3).asUncompiled()), comparison());

        assertThat(TerminalReport.render(report, false)).contains("Cart.total", "too long to be compiled");
        assertThat(report.outcome()).isEqualTo(ExitCode.LIMIT_BREACHED);
        String ceiling = accepting(report).acceptances().getFirst().suggested();
        assertThat(accepting(report, CAUSE + " " + ceiling).outcome()).isEqualTo(ExitCode.WITHIN_LIMITS);
        assertThat(newMethod(0).asUncompiled().fails()).isFalse();
    }

    private static ChangedMethod newMethod(long calls) {
        ChangedMethod.Totals totals = new ChangedMethod.Totals(calls, 100 * calls, 0, 0, 0, 0);
        ChangedMethod.Compared cost = new ChangedMethod.Compared(
                MethodWorkload.TESTS, Optional.empty(), totals, false, Optional.empty(), false, false);
        ChangedMethod.Doubling none = new ChangedMethod.Doubling(Optional.empty(), false, Optional.empty());
        return new ChangedMethod(CODE, List.of(cost), none, List.of(), List.of(), Optional.empty());
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void appearsInEveryFormat(Class<?> kind) throws DocumentException {
        Result report = merged(comparison(failing(kind)), comparison());

        assertThat(List.of(
                        TerminalReport.render(report, false),
                        MarkdownReport.render(report),
                        HtmlReport.render(report, List.of(), Optional.empty()),
                        JUnitXml.render(report),
                        String.join("\n", EarlyVerdict.findings(report))))
                .allSatisfy(text -> assertThat(text).contains("Cart.java:42"));
        assertThat(JUnitXml.render(report)).contains("failures=\"1\"");
        assertThat(GitHubAnnotations.render(report, SOURCES)).contains("::error file=src/Cart.java,line=42");
        assertThat(CodeQualityJson.render(report, SOURCES)).contains("src/Cart.java", "major");
    }

    @Test
    void aPossibleReadKeepsItsCallAndItsWayBesideAFailure() throws DocumentException {
        LineCost call = LineCost.at("shop.Prices", "of", "Prices.java", 7).with("calls Jars.findById", Counts.ZERO);
        LineCost loop = LineCost.at("shop.Stock", "list", "Stock.java", 9)
                .with("may query for each item", Counts.ZERO, Optional.of(call));
        Waste waste = new Waste(ItemWaste.POSSIBLE_READ, loop, "The loop gets there through Prices.of.");
        Optional<String> callee = Optional.of("Jars.findById");
        Result report = merged(
                comparison(newRead(), new QueryFinding(waste, callee, "shop.Stock#list", false, Optional.empty())),
                comparison());

        assertThat(List.of(TerminalReport.render(report, false), MarkdownReport.render(report)))
                .allSatisfy(text -> assertThat(text.replaceAll("\\s+", " "))
                        .contains("Stock.java:9", "Prices.java:7", "Jars.findById", "gets there through Prices.of"));
    }

    @Test
    void shardsThatSawOneCallReportItOnceHoweverTheyDescribeIt() throws DocumentException {
        Optional<String> find = Optional.of("Jars.find");
        Optional<String> count = Optional.of("Jars.count");

        Result report = merged(
                comparison(read(find, "in some words")),
                comparison(read(find, "in other words"), read(count, "in some words")));

        assertThat(report.findings(QueryFinding.class))
                .extracting(QueryFinding::callee)
                .containsExactly(find, count);
    }

    @Test
    void shardsOfAnEarlierReleaseNameTheCallOnlyInItsDescription() throws DocumentException {
        Result first = comparison(read(Optional.empty(), "calls Jars.find, which runs select a from jar"));
        Result second = comparison(
                read(Optional.empty(), "calls Jars.find, which runs select b from jar"),
                read(Optional.empty(), "calls Jars.count"));

        Result report = merged(stored(first), stored(second));

        assertThat(report.findings(QueryFinding.class))
                .extracting(QueryFinding::callee)
                .containsExactly(Optional.of("Jars.find"), Optional.of("Jars.count"));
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
                new MethodKey("shop.Till", "handle", "()V"),
                List.of(cost),
                new HotMethod.Reach(List.of(), List.of(), List.of(), List.of()),
                Optional.empty());
    }

    private static QueryFinding newRead() {
        LineCost line = LineCost.at("shop.Cart", "total", "Cart.java", 42).with("reads each item", Counts.ZERO);
        Waste waste = new Waste(ItemWaste.READ, line, "Read them at once.");
        return new QueryFinding(waste, Optional.empty(), CAUSE, true, Optional.empty());
    }

    private static QueryFinding read(Optional<String> callee, String description) {
        LineCost call = LineCost.at("shop.Prices", "of", "Prices.java", 7).with(description, Counts.ZERO);
        LineCost loop = LineCost.at("shop.Cart", "total", "Cart.java", 42)
                .with("queries for each item", Counts.ZERO, Optional.of(call));
        Waste waste = new Waste(ItemWaste.READ, loop, "Read them at once.");
        return new QueryFinding(waste, callee, CAUSE, true, Optional.empty());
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
                new ChangedMethod.Doubling(Optional.of(Metric.INSTRUCTIONS), true, Optional.empty()),
                List.of(),
                List.of(),
                Optional.empty());
    }

    private static Result comparison(Finding... findings) {
        return Draft.of(new Report(List.of(), false))
                .with(Differences.NONE.withFindings(List.of(findings)))
                .finish();
    }

    /** The result as it is read back from its JSON. */
    private static Result merged(Result first, Result second) throws DocumentException {
        return stored(Result.merged(new TreeMap<>(Map.of("a", first, "b", second))));
    }

    private static Result stored(Result result) throws DocumentException {
        return ReportDocument.read(ReportDocument.of(result).json()).result();
    }

    private static Result accepting(Result report, String... lines) {
        List<AcceptLine> parsed = Stream.of(lines)
                .map(line -> AcceptLine.parse("abc1234", AcceptLine.KEY + ": " + line)
                        .orElseThrow())
                .toList();
        return new AcceptedCosts(Draft.of(report), parsed).accepted().finish();
    }
}
