package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Metric;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.text.Numbers;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.sample.SampleReports;
import dev.postage.report.verdict.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class MergeCommandTest {
    @TempDir
    private Path folder;

    private TestConsole console;

    @BeforeEach
    void writeResults() throws Exception {
        console = new TestConsole(folder, Map.of());
        write("loops.json", SampleReports.loops());
        write("breaches.json", SampleReports.breaches());
        write("doubts.json", SampleReports.doubts());
        write("proofs.json", SampleReports.proofs());
    }

    private void write(String name, Report report) throws IOException {
        Files.writeString(
                folder.resolve(name), ReportDocument.of(Result.of(report)).json());
    }

    @Test
    void hasTheWorstVerdictOfAll() {
        assertThat(console.execute("merge", "loops.json", "breaches.json")).isEqualTo(3);
        assertThat(console.execute("merge", "breaches.json", "doubts.json")).isEqualTo(1);
        assertThat(console.execute("merge", "loops.json")).isZero();
    }

    @Test
    void addsItsMarkdownToTheJobSummary() throws Exception {
        TestConsole job = new TestConsole(folder, Map.of("GITHUB_STEP_SUMMARY", "summary.md"));
        job.execute("merge", "loops.json", "breaches.json", "--markdown", "comment.md", "--quiet");
        assertThat(folder.resolve("summary.md"))
                .content()
                .isEqualTo("\n" + Files.readString(folder.resolve("comment.md")));
    }

    @Test
    void keepsEveryScenarioWithItsConditions() throws Exception {
        console.execute(
                "merge", "17=loops.json", "21=breaches.json", "--json", "all.json", "-o", "all.html", "--quiet");
        Result all = ReportDocument.read(Files.readString(folder.resolve("all.json")))
                .result();
        Result loops = Result.of(SampleReports.loops());
        Result breaches = Result.of(SampleReports.breaches());
        assertThat(all.scenarios())
                .hasSize(loops.scenarios().size() + breaches.scenarios().size());
        // both reports have a scenario of this name
        for (Result one : new Result[] {loops, breaches}) {
            Measured raw = one.measured("raw").orElseThrow();
            String name = one.equals(loops) ? "raw (17)" : "raw (21)";
            Measured merged = all.measured(name).orElseThrow();
            assertThat(merged.steady()).isEqualTo(raw.steady());
            assertThat(all.rows().metadata(merged)).isEqualTo(one.rows().metadata(raw));
        }
        assertThat(all.rows().surcharges()).hasSameSizeAs(loops.rows().surcharges());
        assertThat(folder.resolve("all.html")).content().contains("raw (21)");
    }

    @Test
    void writesAJUnitTestCaseForEachScenario() throws Exception {
        console.execute("merge", "breaches.json", "doubts.json", "--junit-xml", "tests.xml", "--quiet");
        Element suites = DocumentBuilderFactory.newInstance()
                .newDocumentBuilder()
                .parse(folder.resolve("tests.xml").toFile())
                .getDocumentElement();
        Element suite = (Element) suites.getElementsByTagName("testsuite").item(0);
        assertThat(suite.getAttribute("tests")).isEqualTo("10");
        assertThat(suite.getAttribute("failures")).isEqualTo("3");
        assertThat(suite.getAttribute("errors")).isEqualTo("5");
        assertThat(suites.getElementsByTagName("failure").getLength()).isEqualTo(3);
        assertThat(suites.getElementsByTagName("error").getLength()).isEqualTo(5);
        assertThat(suites.getElementsByTagName("failure").item(0).getTextContent())
                .contains("per message exceeds the limit of");
    }

    @Test
    void givesChartsOneNumberForEachMetric() throws Exception {
        console.execute("merge", "loops.json", "--benchmark-json", "chart.json", "--quiet");
        JsonNode numbers =
                new JsonMapper().readTree(folder.resolve("chart.json").toFile());
        Result loops = Result.of(SampleReports.loops());
        assertThat(numbers).hasSize(3 * loops.measured().size());
        assertThat(numbers.get(1).get("name").asString()).isEqualTo("raw blocks");
        assertThat(numbers.get(1).get("unit").asString()).isEqualTo("blocks/message");
        assertThat(numbers.get(1).get("value").decimalValue())
                .isEqualByComparingTo(
                        Numbers.value(loops.measured().get(0).steady().of(Metric.BLOCKS)));
    }

    @Test
    void rejectsAFileThatIsNotAResult() throws IOException {
        Files.writeString(folder.resolve("other.json"), "[]");
        assertThat(console.execute("merge", "other.json")).isEqualTo(2);
        assertThat(console.err()).contains("other.json, /: must be an object, but is a list");
        assertThat(console.execute("merge", "none.json")).isEqualTo(2);
        assertThat(console.err()).contains("there is no file none.json");
        assertThat(console.execute("merge", "loops.json", "loops.json")).isEqualTo(2);
        assertThat(console.err()).contains("two files have the label 'loops'");
    }
}
