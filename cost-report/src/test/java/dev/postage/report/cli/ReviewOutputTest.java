package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.Measured;
import dev.postage.report.result.Result;
import dev.postage.report.result.Result.Entry;
import dev.postage.report.result.Rows;
import dev.postage.report.result.SourceLines;
import dev.postage.report.runs.Counts;
import dev.postage.report.runs.LineCost;
import dev.postage.report.sample.SampleReports;
import dev.postage.report.verdict.Culprits;
import dev.postage.report.verdict.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The annotations for GitHub and the code quality report for GitLab. */
final class ReviewOutputTest {
    private static final Map<String, String> GITHUB = Map.of("GITHUB_ACTIONS", "true");

    @TempDir
    private Path repository;

    private Path module;
    private Measured breach;

    @BeforeEach
    void checkOut() throws Exception {
        breach = Result.of(SampleReports.breaches()).measured("raw").orElseThrow();
        Files.createDirectory(repository.resolve(".git"));
        module = Files.createDirectory(repository.resolve("web"));
        Path sources = Files.createDirectories(repository.resolve("core,2/src/shop"));
        Files.writeString(sources.resolve("Tariff.java"), "package shop;");
    }

    @Test
    void theCulpritGetsAnErrorAndFurtherLinesAWarning() throws Exception {
        LineCost library = LineCost.at("org.lib.Pad", "left", "Pad.java", 7).with("", new Counts(9_000, 0, 0));
        write(failed("orders", fee(42, "calls String.matches"), library));

        assertThat(commands(GITHUB))
                .containsExactly(
                        "::error file=core%2C2/src/shop/Tariff.java,line=42,title=Cost limit broken in orders::"
                                + "Tariff.fee(Tariff.java:42) calls String.matches: +15 objects, +2,400 instructions"
                                + " per message in orders",
                        "::warning title=Cost limit broken in orders::Pad.left(Pad.java:7): +9 instructions per message in orders");
        assertThat(commands(Map.of())).isEmpty();
        assertThat(commands(GITHUB, "--quiet")).isEmpty();
    }

    @Test
    void aLineIsAnnotatedOnceAndAtMostTenOfEachLevelAre() throws Exception {
        write(IntStream.range(0, 24)
                .mapToObj(i -> failed("s" + i, fee(1 + i / 2, ""), fee(100 + i, "")))
                .toArray(Measured[]::new));

        List<String> commands = commands(GITHUB);
        assertThat(commands).filteredOn(line -> line.startsWith("::error ")).hasSize(10);
        assertThat(commands).filteredOn(line -> line.startsWith("::warning ")).hasSize(10);
        assertThat(commands.get(0)).contains("line=1,title=Cost limit broken in s0%2C s1::", "in s0%0ATariff.fee");
    }

    @Test
    void namesAndStatementsStartNoCommand() throws Exception {
        write(failed("::notice::100%", fee(42, "runs select '\n::notice::a ##[group]b'")));

        assertThat(commands(GITHUB))
                .singleElement()
                .asString()
                .startsWith("::error ")
                .contains("title=Cost limit broken in %3A%3Anotice%3A%3A100%25::", "select '?::notice::a ## [group]b'");
    }

    @Test
    void theChangeThatExplainsTheGrowthOfASuiteGetsAnError() throws Exception {
        JsonMapper json = new JsonMapper();
        JsonNode result = json.readTree(getClass().getResourceAsStream("/suite/merged-schema-2.json"));
        ObjectNode suite = (ObjectNode) result.at("/testSuites/0");
        ((ObjectNode) suite.at("/limits/2"))
                .put("outcome", "broken")
                .set("actual", json.readTree("{\"difference\": 25, \"messages\": 1}"));
        suite.set("causes", json.readTree("""
                [{"code": {"kind": "changed", "class": "shop.Tariff", "method": "fee", "file": "Tariff.java", "line": 42},
                  "tests": [{"name": "Suite.adds", "descriptor": "(I)V"}], "alternatives": []},
                 {"code": {"kind": "library", "class": "gson.jar"}, "tests": [], "alternatives": []}]
                """));
        json.writeValue(module.resolve("result.json").toFile(), result);

        assertThat(commands(GITHUB))
                .containsExactly(
                        "::error file=core%2C2/src/shop/Tariff.java,line=42,title=Cost limit broken in Suite.adds::"
                                + "shop.Tariff.fee(Tariff.java:42) has changed, and 1 test that uses it costs more"
                                + "%0ASuite.adds: objects 10 -> 25");
    }

    @Test
    void anIssueKeepsItsFingerprintWhenItsLineMoves() throws Exception {
        write(failed("orders", fee(42, "calls String.matches"), fee(43, "calls String.matches")));
        JsonNode issues = codeQuality();
        write(failed("orders", fee(50, "calls String.matches")));

        assertThat(codeQuality().at("/0/fingerprint"))
                .isEqualTo(issues.at("/0/fingerprint"))
                .isNotEqualTo(issues.at("/1/fingerprint"));
        assertThat(issues.findValuesAsString("severity")).containsExactly("major", "minor");
        assertThat(issues.at("/0/description").asString())
                .startsWith("Tariff.fee(Tariff.java:42) calls String.matches");
        assertThat(issues.at("/0/location"))
                .hasToString("{\"path\":\"core,2/src/shop/Tariff.java\",\"lines\":{\"begin\":42}}");
    }

    @Test
    void aResultWithoutLinesHasNoIssues() throws Exception {
        Files.writeString(
                module.resolve("result.json"),
                ReportDocument.of(Result.of(SampleReports.loops())).json());

        assertThat(codeQuality()).hasToString("[]");
        assertThat(commands(GITHUB)).isEmpty();
    }

    /** The printed lines that GitHub's runner would take for commands. */
    private List<String> commands(Map<String, String> environment, String... options) {
        TestConsole console = new TestConsole(module, environment);
        console.execute(Stream.concat(Stream.of("merge", "result.json"), Stream.of(options))
                .toArray(String[]::new));
        assertThat(console.err()).isEmpty();
        return console.out()
                .lines()
                .filter(line -> line.strip().startsWith("::") || line.contains("##["))
                .toList();
    }

    private JsonNode codeQuality() throws IOException {
        commands(Map.of(), "--code-quality", "quality.json");
        return new JsonMapper().readTree(module.resolve("quality.json").toFile());
    }

    private void write(Measured... scenarios) throws IOException {
        Result report = new Result(
                ExitCode.of(3),
                new Rows(Map.of(), List.<Entry>of(scenarios), List.of(), List.of(), List.of()),
                Optional.empty());
        Files.writeString(
                module.resolve("result.json"), ReportDocument.of(report).json());
    }

    private static LineCost fee(int line, String description) {
        return LineCost.at("shop.Tariff", "fee", "Tariff.java", line)
                .with(description, new Counts(2_400_000, 15_000, 0));
    }

    private Measured failed(String name, LineCost... lines) {
        return new Measured(
                name,
                breach.loop(),
                breach.group(),
                breach.costs(),
                breach.certainty(),
                breach.judgement(),
                breach.causes(),
                breach.coverage(),
                breach.fingerprint(),
                breach.fresh(),
                breach.metricDetails(),
                Optional.of(new SourceLines(
                        new Culprits(List.of(lines), true, false),
                        List.of(),
                        Map.of(),
                        new SourceLines.Missing(false, Optional.empty()),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of(),
                        false)),
                Optional.empty());
    }
}
