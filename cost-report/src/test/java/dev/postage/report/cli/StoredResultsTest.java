package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.AcceptedCosts;
import dev.postage.report.result.ChangedMethod;
import dev.postage.report.result.Draft;
import dev.postage.report.result.Result;
import dev.postage.report.sample.StoredRelease;
import dev.postage.report.verdict.accept.AcceptLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The counts files, snapshots and JSON results of a release open whole and keep their verdicts. */
final class StoredResultsTest extends ReadCommandFixture {
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource({
        "8cb5178, scenario.counts",
        "8cb5178, sql.counts",
        "8cb5178, suite-same.counts",
        "8cb5178, snapshot-same/shop.counts",
        "66019e04, suite-same.counts",
        "5d0d83e4, suite-same.counts",
        "ea548768, suite-same.counts",
        "ea548768, suite-lines.counts",
        "ea548768, retained.counts",
        "14fe90ba, suite-same.counts",
        "14fe90ba, suite-lines.counts"
    })
    void readsEveryBlockOfACountsFile(StoredRelease release, String name) throws IOException {
        release.copyTo(folder);
        Path copy = folder.resolve("copy.counts");

        CountsWriter.write(CountsReader.read(folder.resolve(name)), copy);

        assertThat(copy).hasSameBinaryContentAs(folder.resolve(name));
    }

    @ParameterizedTest
    @CsvSource({
        "8cb5178, suite, suite-same.counts, suite-grown.counts, 4",
        "8cb5178, snapshot, snapshot-same, snapshot-grown, 4",
        "66019e04, suite, suite-same.counts, suite-grown.counts, 0",
        "5d0d83e4, suite, suite-same.counts, suite-grown.counts, 0",
        "ea548768, suite, suite-same.counts, suite-grown.counts, 0",
        "14fe90ba, suite, suite-same.counts, suite-grown.counts, 0"
    })
    void countsFailWhatTheyDidAndPassUnlessTheBaselineIsTooOld(
            StoredRelease release, String baseline, String same, String grown, int exitCodeIfSame) throws IOException {
        release.copyTo(folder);
        assertThat(read(exitCodeIfSame, same, "--baseline", baseline).out())
                .containsPattern(exitCodeIfSame == 0 ? ": [125] pass" : "lacks work outside the tests");
        assertThat(read(3, grown, "--baseline", baseline, "--json", "now.json").out())
                .contains("Shop.order(Shop.java:11) has changed");

        JsonNode limits = JSON.readTree(text(baseline + ".json")).path("limits");
        assertThat(limits).isNotEmpty();
        assertThat(JSON.readTree(text("now.json")).path("limits")).containsExactlyElementsOf(limits);
    }

    @ParameterizedTest
    @CsvSource({
        "8cb5178, main.json, 3, Shop.order(Shop.java:11)",
        "8cb5178, suite.json, 3, Shop.order(Shop.java:11)",
        "8cb5178, snapshot.json, 3, Shop.order(Shop.java:11)",
        "66019e04, suite.json, 3, Shop.order(Shop.java:11)",
        "66019e04, benchmark.json, 3, Bench.fills(Bench.java:6)",
        "66019e04, compare.json, 3, Postage-Accept: shop.Sku#valid +1200%",
        "66019e04, accepted.json, 0, 4 notices (accepted)",
        "5d0d83e4, suite.json, 3, Shop.order(Shop.java:11)",
        "5d0d83e4, moved.json, 0, 3 notices",
        "5d0d83e4, compare.json, 3, '1,335 -> 4,650'",
        "5d0d83e4, compare.json, 3, Compiles a regular expression for each call",
        "5d0d83e4, count.json, 0, '4,691.0'",
        "ea548768, suite.json, 3, Shop.order(Shop.java:11)",
        "ea548768, compare.json, 3, Postage-Accept: Shop#isName +390%",
        "ea548768, lines.json, 0, Shop.isName(Shop.java:28)",
        "14fe90ba, suite.json, 3, Shop.order(Shop.java:11)",
        "14fe90ba, lines.json, 0, Calls Shop.price again",
        "14fe90ba, merged.json, 3, Postage-Accept: Shop#order +4300%"
    })
    void aResultIsReadWholeAndKeepsItsVerdict(StoredRelease release, String name, int exitCode, String finding)
            throws Exception {
        release.copyTo(folder);
        assertThat(writtenAgain(name)).isEqualTo(text(name));
        assertThat(run(exitCode, "merge", name, "-o", "report.html").out()).contains(finding);
    }

    @Test
    void shardsAreReadWholeAndMergeAsTheyDid() throws Exception {
        new StoredRelease("14fe90ba").copyTo(folder);
        for (String shard : List.of("shard-1.json", "shard-2.json")) {
            assertThat(writtenAgain(shard)).isEqualTo(text(shard));
        }

        run(3, "merge", "shard-1.json", "shard-2.json", "--json", "now.json");

        Result now = ReportDocument.read(text("now.json")).result();
        Result then = ReportDocument.read(text("merged.json")).result();
        assertThat(now.suites()).isEqualTo(then.suites());
        assertThat(now.findings(ChangedMethod.class)).hasSize(2).isEqualTo(then.findings(ChangedMethod.class));
    }

    @Test
    void countsKeepTheirRepeatedWork() throws IOException {
        new StoredRelease("14fe90ba").copyTo(folder);

        assertThat(read(0, "suite-lines.counts", "--no-baseline").out()).contains("Calls Shop.price again");
    }

    @Test
    void aScenarioKeepsItsAdvice() throws IOException {
        new StoredRelease("5d0d83e4").copyTo(folder);
        run(0, "merge", "count.json", "-o", "report.html");

        assertThat(text("report.html")).contains("Compiles a regular expression for each message");
    }

    @Test
    void aSavingInAnotherMethodExcusesNothingInVersion7Either() throws IOException {
        new StoredRelease("5d0d83e4").copyTo(folder);

        assertThat(read(3, "suite-moved.counts", "--baseline", "suite").out())
                .contains("Shop.isKey(Shop.java:24) has changed", "1 fail");
    }

    @Test
    void aLineInACommitMessageStillAcceptsItsCost() throws Exception {
        new StoredRelease("66019e04").copyTo(folder);
        AcceptLine line =
                AcceptLine.parse("213a74d", text("accept.txt").strip()).orElseThrow();

        Result accepted = new AcceptedCosts(
                        Draft.of(ReportDocument.read(text("compare.json")).result()), List.of(line))
                .accepted()
                .finish();

        assertThat(accepted.exitCode()).isZero();
        assertThat(accepted.suites().get(0).limits())
                .isEqualTo(ReportDocument.read(text("accepted.json"))
                        .result()
                        .suites()
                        .get(0)
                        .limits());
    }

    /** Without the reasons of waivers, which these releases only stored as sentences. */
    private String writtenAgain(String name) throws Exception {
        Result result = ReportDocument.read(text(name)).result();
        return ReportDocument.of(result).json().replaceAll(" *\"waiverReason\" : .*\n", "");
    }
}
