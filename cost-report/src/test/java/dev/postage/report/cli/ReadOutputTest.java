package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.result.Result;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.SampleReports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The files that {@code postage read} writes, and what {@code merge} and {@code report} make of them. */
final class ReadOutputTest extends ReadCommandFixture {
    @Test
    void writesJsonAndMarkdown() throws IOException {
        read(3, "--json", "x.json", "--markdown", "x.md", "--limit", "*.adds:instructions<=999");
        Golden.matches("cli/read.json", Files.readString(folder.resolve("x.json")));
        Golden.matches("cli/read.md", Files.readString(folder.resolve("x.md")));
    }

    @Test
    void theJsonOfAnEarlierReleaseCanBeMerged() throws IOException {
        Path stored = STORED.resolve("bcf328e.json").toAbsolutePath();

        Golden.matches(
                "cli/read-merged-old.txt", run(3, "merge", stored.toString()).rawOut());
        run(3, "report", stored.toString());
        assertThat(text("report.html")).contains("Suite.repeats", "1 fail");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 4})
    void theJsonOfAnEarlierReleaseKeepsItsExitCodeWhateverItsRowsSay(int exitCode) throws Exception {
        String json = Files.readString(STORED.resolve("bcf328e.json"))
                .replaceFirst("\"exitCode\" ?: ?3", "\"exitCode\": " + exitCode);

        assertThat(ReportDocument.read(json).result().exitCode()).isEqualTo(exitCode);
    }

    @Test
    void aStoredReportOfSchema2KeepsTheVerdictOfItsSuite() {
        String stored = STORED.resolve("merged-schema-2.json").toAbsolutePath().toString();

        assertThat(run(3, "merge", stored).out()).contains("Suite.repeats", "1 fail");
    }

    @Test
    void savedJsonShowsTheSameAsTheCommand() throws Exception {
        read(0, "--strict", "--save-baseline", "main");
        write("two.counts", "17.0.15+6", List.of(), again(640), once("<b>isNew", "()V", 5));

        String table = read(3, "--baseline", "main", "--json", "x.json", "--markdown", "x.md")
                .rawOut();

        Result saved = ReportDocument.read(text("x.json")).result();
        Golden.matches("cli/read-breach.txt", table);
        assertThat(TerminalReport.render(saved, false)).isEqualTo(table);
        assertThat(MarkdownReport.render(saved)).isEqualTo(text("x.md"));
        assertThat(ReportDocument.of(saved).json()).isEqualTo(text("x.json"));
        assertThat(HtmlReport.render(saved, List.of(), Optional.empty()))
                .contains("&lt;b&gt;isNew")
                .doesNotContain("<b>isNew");
    }

    @Test
    void suitesAreMergedWithScenariosAndWithEachOther() throws Exception {
        Files.writeString(
                folder.resolve("loops.json"),
                ReportDocument.of(Result.of(SampleReports.loops())).json());
        read(0, "--json", "good.json");
        read(3, "--json", "bad.json", "--limit", "*.removes:objects<=9");

        run(0, "merge", "loops.json", "good.json");
        assertThat(run(0, "merge", "a=good.json", "b=good.json").out())
                .startsWith("Counted 8 tests (18 runs), but checked nothing against a limit.\n")
                .containsPattern("\na +4  counted, with no limit to check\nb +4  counted, with no limit to check\n")
                .doesNotContain("CartTest.adds");
        String table = run(
                        3,
                        "merge",
                        "loops.json",
                        "good.json",
                        "21=bad.json",
                        "--json",
                        "all.json",
                        "--junit-xml",
                        "all.xml",
                        "--benchmark-json",
                        "numbers.json",
                        "--chart",
                        "all.svg")
                .rawOut();

        assertThat(table)
                .startsWith("Failed: CartTest.removes breaks a limit.\n\nBroken limits in tests")
                .contains("CartTest.removes (21)")
                .endsWith("4 scenarios: 2 pass, 2 counted (no limits);"
                        + " 8 tests (18 runs) in 2 suites: 1 fail, 7 counted (no limits) (exit code 3)\n");
        assertThat(TerminalReport.render(ReportDocument.read(text("all.json")).result(), false))
                .isEqualTo(table);
        assertThat(text("all.xml")).contains("tests=\"6\" failures=\"1\" errors=\"0\"", "shop.CartTest.removes");
        assertThat(text("numbers.json")).contains("\"shop.CartTest.repeats() (21) instructions\"", "637.5");
        assertThat(text("all.svg")).contains(">loops<").doesNotContain(">good<");
        run(3, "merge", "all.json");
    }

    @Test
    void thousandsOfTestsGiveAShortTable() throws IOException {
        write(
                "two.counts",
                "17.0.15+6",
                List.of(),
                List.of(),
                IntStream.range(0, 3_000)
                        .mapToObj(i -> once("test" + i, "()V", 2_000 + i))
                        .toList());
        read(0, "--strict", "--save-baseline", "main");

        String table = read(0, "--baseline", "main", "--json", "x.json", "--markdown", "x.md")
                .out();

        assertThat(table)
                .hasLineCount(32)
                .contains("test2999", "and 2,963 more")
                .doesNotContain("test0");
        assertThat(text("x.md")).contains("test2999").hasSizeLessThan(MarkdownReport.MOST_BYTES);
        assertThat(read(0, "--all").out()).contains("test0\n");
        run(0, "report", "x.json");
        assertThat(text("report.html")).contains("test2999", "test0<");
    }

    /** Releases that only know schema 1 ignore unknown properties, and derive the verdict from the scenarios alone. */
    @Test
    void onlyAMergedReportWithSuitesHasASchemaThatEarlierReleasesRefuse() throws Exception {
        Files.writeString(
                folder.resolve("loops.json"),
                ReportDocument.of(Result.of(SampleReports.loops())).json());
        read(3, "--json", "tests.json", "--limit", "*.removes:objects<=9");

        run(0, "merge", "loops.json", "--json", "scenarios.json");
        run(3, "merge", "tests.json", "--json", "suites.json");
        run(3, "merge", "loops.json", "tests.json", "--json", "both.json");
        run(3, "merge", "both.json", "--json", "again.json");

        assertThat(List.of(text("tests.json"), text("scenarios.json")))
                .allSatisfy(json -> assertThat(json).contains("\"schema\" : 1,"));
        assertThat(List.of(text("suites.json"), text("both.json"), text("again.json")))
                .allSatisfy(json -> assertThat(json).contains("\"schema\" : 2,"));
        // those releases refuse the result of read itself, because they require a list of scenarios
        assertThat(text("tests.json")).doesNotContain("\"scenarios\"");
    }
}
