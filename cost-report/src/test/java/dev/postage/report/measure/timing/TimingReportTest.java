package dev.postage.report.measure.timing;

import static dev.postage.report.sample.SampleTimings.againstBaseline;
import static dev.postage.report.sample.SampleTimings.range;
import static dev.postage.report.sample.SampleTimings.upgrade;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.document.text.RangeFormatter;
import dev.postage.report.result.Result;
import dev.postage.report.result.Timing;
import dev.postage.report.sample.Printed;
import dev.postage.report.sample.SampleTimings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class TimingReportTest {

    @Test
    void saysThatTheJitRemovesATypeThatTheSamplesLack() throws Exception {
        Result report = againstBaseline(0);
        assertThat(text(report))
                .contains("The JIT removes the objects that broke the limit: a message allocates nothing.")
                .contains("not only the --inside methods", "(exit code 3)")
                .doesNotContain("elapsed time");
        assertThat(text(againstBaseline(7_000, 0)))
                .contains("fewer bytes than were counted: 7,000 (6,998 to 7,002) instead of 7,384.")
                .contains("in 0 of 10,000 allocation samples");
    }

    @Test
    void fewerBytesAloneDoNotShowWhichObjectsAreRemoved() throws Exception {
        assertThat(text(againstBaseline(7_000)))
                .contains("The baseline was not timed")
                .doesNotContain("The JIT removes", "So the JIT");
    }

    @Test
    void claimsNothingIfTheBytesAreAsCounted() throws Exception {
        assertThat(text(againstBaseline(7_384))).doesNotContain("fewer bytes", "JIT removes");
    }

    @Test
    void anUpgradeIsJudgedByTheWholeIntervalOfTheRealChange() throws Exception {
        assertThat(text(upgrade(range(0, 1))))
                .containsPattern("processor time, measured +1,230 ns \\(1,190 to 1,280\\) .* 1.03 \\(0.98 to 1.08\\)")
                .contains("elapsed time, measured")
                .contains("disappears: 32 more bytes were counted, and the real change is 0 (-1 to 1).");
        assertThat(text(upgrade(range(8, 1)))).contains("most of the growth that broke the limit disappears");
        assertThat(text(upgrade(range(32, 1)))).contains("The growth remains with the JIT");
        assertThat(text(upgrade(range(0, 40)))).doesNotContain("disappears", "remains");
    }

    @Test
    void aWiderIntervalGetsFewerDigits() {
        assertThat(RangeFormatter.time(range(12.3456, 0.25))).isEqualTo("12.3 ns (12.1 to 12.6)");
        assertThat(RangeFormatter.time(range(1_234.5, 456))).isEqualTo("1,200 ns (800 to 1,700)");
        assertThat(RangeFormatter.time(range(10_123_456, 10))).isEqualTo("10,100,000 ns");
        assertThat(RangeFormatter.bytes(range(608.01, 0.02))).isEqualTo("608");
    }

    @Test
    void everyFormatOfASavedReportEqualsTheDirectOne() throws Exception {
        for (Result report : SampleTimings.all()) {
            Result saved = ReportDocument.read(ReportDocument.of(report).json()).result();
            assertThat(text(saved)).isEqualTo(text(report)).contains("Second opinion");
            assertThat(MarkdownReport.render(saved))
                    .isEqualTo(MarkdownReport.render(report))
                    .contains("Second opinion");
            assertThat(HtmlReport.render(saved, List.of(), Optional.empty()))
                    .isEqualTo(HtmlReport.render(report, List.of(), Optional.empty()))
                    .contains("Second opinion");
        }
    }

    @Test
    void mergingKeepsEachTimingWithItsScenario() throws Exception {
        Result merged = Result.merged(Map.of("a", againstBaseline(0), "b", againstBaseline(7_000)));
        assertThat(merged.rows().timings())
                .extracting(Timing::scenario)
                .containsExactlyInAnyOrder("raw (a)", "raw (b)");
    }

    private static String text(Result report) {
        return Printed.unwrapped(TerminalReport.render(report, false));
    }
}
