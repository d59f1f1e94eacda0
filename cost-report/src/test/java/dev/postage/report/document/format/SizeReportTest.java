package dev.postage.report.document.format;

import static dev.postage.report.sample.SampleSizes.changed;
import static dev.postage.report.sample.SampleSizes.cost;
import static dev.postage.report.sample.SampleSizes.curve;
import static dev.postage.report.sample.SampleSizes.limited;
import static dev.postage.report.sample.SampleSizes.linear;
import static dev.postage.report.sample.SampleSizes.quadratic;
import static dev.postage.report.sample.SampleSizes.term;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.postage.report.cost.size.Complexity;
import dev.postage.report.cost.size.Curve;
import dev.postage.report.cost.size.Formula;
import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.verdict.Waiver;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SizeReportTest {
    private static final String SOURCE =
            "4.5 n² instructions, in Order.distinct(Order.java:31), which calls ArrayList.contains";

    @Test
    void everyMetricAboveZeroGetsAFormula() throws Exception {
        Result report = limited(
                cost(
                        quadratic(),
                        curve("sql.statements", term(Complexity.CONSTANT, "3"), term(Complexity.LINEAR, "1")),
                        curve("bytes", term(Complexity.CONSTANT, "-8"), term(Complexity.LINEAR, "24")),
                        curve("blocks", term(Complexity.CONSTANT, "1")),
                        curve("exceptions", term(Complexity.CONSTANT, "0"))),
                "instructions<=quadratic");

        assertThat(text(report)).contains("quadratic: " + SOURCE, "messages at size 80", "4.5 n² + 1,200 instructions");
        assertThat(List.of(
                        text(report),
                        TestOutput.render(report, false),
                        MarkdownReport.render(report),
                        HtmlReport.render(report, List.of(), Optional.empty())))
                .allSatisfy(output -> assertThat(output)
                        .contains(
                                "3 SQL statements + 1 per item",
                                "24 bytes per item - 8",
                                "constant: 1 object",
                                "predicted at size 1,000",
                                "about 4,500,000")
                        .doesNotContain("0 exceptions"));
    }

    @Test
    void aFailureOpensWithTheClassAndTheLine() throws Exception {
        Result report = changed(linear(), quadratic());
        String opening = "Quadratic instead of linear: " + SOURCE + ".";

        assertThat(text(report).lines().limit(5))
                .contains(
                        "  " + opening,
                        "  Predicted at size 1,000: about 4,500,000 instructions instead of about 86,200.");
        assertThat(text(report).lines()).hasSizeLessThanOrEqualTo(25).allMatch(line -> line.length() <= 120);
        assertThat(text(report)).doesNotContain("Methods that grew");
        assertThat(TestOutput.render(report, false)).startsWith(opening.replace("²", "^2"));
        assertThat(LineAnnotations.of(report)).singleElement().satisfies(finding -> {
            assertThat(finding.place().line()).isEqualTo(31);
            assertThat(finding.sentences()).containsExactly(opening);
        });
    }

    @Test
    void theAdviceFitsTheLimit() throws Exception {
        Result worse = changed(linear(), quadratic());

        assertThat(text(worse)).contains("save baseline main again.");
        assertThat(text(Draft.of(worse)
                        .with(Differences.of(List.of(), List.of()))
                        .finish()))
                .containsPattern("--limit '[^']+:instructions<=quadratic'");
        assertThat(text(limited(cost(quadratic()), "instructions<=linear")))
                .contains("change the limit to the new class.");
    }

    @Test
    void aPassForABetterClassSaysWhy() throws Exception {
        Result report = changed(quadratic(), curve("instructions", term(Complexity.LINEAR, "420")));
        String reason = report.measured().get(0).judgement().limits().stream()
                .flatMap(check -> check.waiver().map(Waiver.Granted::sentence).stream())
                .findFirst()
                .orElseThrow();

        assertThat(text(report))
                .containsOnlyOnce(reason)
                .contains("baseline: quadratic", "no longer quadratic: baseline had 4.5 n²", "exit code 0");
        assertThat(TestOutput.render(report, false)).containsOnlyOnce(reason);
    }

    @Test
    void aFailureMentionsABetterClass() throws Exception {
        assertThat(text(changed(quadratic(), curve("instructions", term(Complexity.LINEAR, "4000")))))
                .contains("instructions went from quadratic to linear. Predicted at size 1,000", "exit code 3");
    }

    @Test
    void countsThatFitNoClassGetNoPrediction() throws Exception {
        Curve erratic = new Curve(
                "instructions",
                linear().points(),
                Optional.empty(),
                Complexity.CONSTANT,
                Complexity.CUBIC,
                Curve.Contributors.NONE);
        Result report = limited(cost(erratic), "instructions<=linear");

        assertThat(text(report))
                .contains("instructions<=linear cannot be decided: the counts fit no class.")
                .containsPattern("fits no class +between 2,050 and 8,000 instructions +unknown");
        assertThat(HtmlReport.render(report, List.of(), Optional.empty()))
                .contains("<circle")
                .doesNotContain("class=\"predicted\"");
    }

    @Test
    void theWholeTermPrecedesALineThatHasOnlyPartOfIt() throws Exception {
        Curve whole = curve("instructions", term(Complexity.QUADRATIC, "20"));
        Curve spread = new Curve(
                "instructions",
                whole.points(),
                whole.formula(),
                whole.atLeast(),
                whole.atMost(),
                new Curve.Contributors(List.of(), quadratic().contributors().lines()));

        assertThat(text(changed(linear(), spread)))
                .contains("20 n² instructions. The largest part is 4.5 n² instructions");
    }

    @Test
    void anAstronomicalPredictionIsNotSpeltOut() throws Exception {
        Curve doubling =
                curve("instructions", new Formula.Term(Complexity.EXPONENTIAL, BigDecimal.TEN, new BigDecimal("1.2")));

        assertThat(text(limited(cost(doubling), "instructions<=linear")))
                .contains("10 * 1.2^n instructions", "over 10^18 instructions");
    }

    @Test
    void theChartsTellSidesAndPredictionsApart() throws Exception {
        assertThat(HtmlReport.render(changed(linear(), quadratic()), List.of(), Optional.empty()))
                .contains(
                        "cx=\"100.00%\" cy=\"0.00%\"><title>Measured at size 80: 30,000</title></circle>",
                        "x=\"100.00%\" y=\"73.33%\"><title>Measured at size 80: 8,000</title></rect>",
                        "<g class=\"predicted\">",
                        "<title>Predicted at size 1,000: about 4,500,000</title>");
    }

    @Test
    void aDamagedCurveIsRejected() throws Exception {
        String json = ReportDocument.of(changed(linear(), quadratic())).json();

        assertThatThrownBy(() -> ReportDocument.read(json.replace("\"size\" : 20", "\"size\" : 0"))
                        .result())
                .isInstanceOf(DocumentException.class);
    }

    /** Also checks that saving and merging lose nothing. */
    private static String text(Result report) throws DocumentException {
        Result saved = Result.merged(Map.of(
                "saved", ReportDocument.read(ReportDocument.of(report).json()).result()));
        assertThat(saved.measured().get(0).scaling())
                .isEqualTo(report.measured().get(0).scaling());
        assertThat(HtmlReport.render(
                        ReportDocument.read(ReportDocument.of(report).json()).result(), List.of(), Optional.empty()))
                .isEqualTo(HtmlReport.render(report, List.of(), Optional.empty()));
        return TerminalReport.render(report, false);
    }
}
