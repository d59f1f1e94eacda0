package dev.postage.report.document.format;

import static dev.postage.report.sample.Samples.consumer;
import static dev.postage.report.sample.Samples.cost;
import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.layout.Table;
import dev.postage.report.result.Differences;
import dev.postage.report.result.Draft;
import dev.postage.report.result.JarChange;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.SampleReports;
import dev.postage.report.verdict.Failed;
import dev.postage.report.verdict.Judge;
import dev.postage.report.verdict.Report;
import dev.postage.report.verdict.ScenarioResult;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class MarkdownReportTest {
    @Test
    void showsAllCostsWithoutABaseline() throws Exception {
        Golden.matches("markdown-pass.md", MarkdownReport.render(Result.of(SampleReports.loops())));
    }

    @Test
    void showsWhatChangedAndBroke() throws Exception {
        Golden.matches("markdown-breach.md", MarkdownReport.render(Result.of(SampleReports.breaches())));
    }

    @Test
    void showsWhyNumbersAreNotJudged() throws Exception {
        Golden.matches("markdown-doubts.md", MarkdownReport.render(Result.of(SampleReports.doubts())));
    }

    @Test
    void showsWhatProofsFound() throws Exception {
        Golden.matches("markdown-proofs.md", MarkdownReport.render(Result.of(SampleReports.proofs())));
    }

    @Test
    void anEmptyReportClaimsNoPass() {
        assertThat(MarkdownReport.render(Result.of(new Report(List.of(), false))))
                .startsWith("### \u2139\ufe0f Nothing was measured\n");
    }

    @Test
    void foldsTheEndOfALongTable() throws Exception {
        Judge judge = new Judge(Optional.empty(), List.of());
        List<ScenarioResult> results = new ArrayList<>();
        for (int i = 1; i <= 32; i++) {
            results.add(judge.judge(cost("s" + i, consumer(1, 1, 16)), List.of()));
        }
        assertThat(MarkdownReport.render(Result.of(new Report(results, false))))
                .containsSubsequence(
                        "| `s30` | 42,346.0", "<details><summary>and 2 more scenarios</summary>", "| `s32` | 42,346.0");
    }

    @Test
    void omitsTablesBeforeTheJarsThatDiffer() throws Exception {
        Judge judge = new Judge(Optional.empty(), List.of());
        List<JarChange> jars = IntStream.range(0, 20)
                .mapToObj(i -> new JarChange("codec" + i, Optional.of("1.0"), Optional.of("1.1"), i == 0))
                .toList();
        List<ScenarioResult> results = new ArrayList<>();
        List<String> comments = new ArrayList<>();
        for (int i = 1; i <= 45; i++) {
            results.add(judge.judge(cost("s" + i, consumer(1, 1, 16)), List.of()));
            comments.add(MarkdownReport.render(Draft.of(Result.of(new Report(results, false)))
                    .with(Differences.of(jars, List.of()))
                    .finish()));
        }
        assertThat(comments)
                .anyMatch(comment -> comment.contains("Left out for brevity"))
                .allMatch(comment -> comment.contains("**`codec0 1.0 -> 1.1`**"));
    }

    @Test
    void aLongNameFollowsItsNumbers() {
        String name = "x".repeat(65);
        Table table = Table.light();
        table.header().text("test").numbers("now");
        table.row().text(name).numbers("7");

        assertThat(new MarkdownWriter(MarkdownWriter.Abridged.NONE).block(table))
                .isEqualTo("| now | test |\n| --: | :-- |\n| 7 | " + name + " |\n");
    }

    @Test
    void staysWithinGitHubsLimitAndNamesOmittedSections() throws Exception {
        Judge judge = new Judge(Optional.empty(), List.of());
        List<ScenarioResult> results = new ArrayList<>();
        for (int i = 0; i < 400; i++) {
            results.add(judge.judge(cost("|".repeat(300) + i, consumer(i, 1, 16)), List.of()));
            results.add(new Failed("failed-" + i, "<".repeat(4_000)));
        }
        String text = MarkdownReport.render(Result.of(new Report(results, false)));
        assertThat(text.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(MarkdownReport.MOST_BYTES);
        assertThat(text)
                .startsWith("### \u274c Error in `failed-0`: &#60;")
                .contains(
                        " (and 399 more errors)\n", "Postage, 800 scenarios: 400 fail (error), 400 counted (no limits)")
                .contains("- `failed-0`: ", "\nand 399 more scenarios\n", "Left out for brevity: ");
    }
}
