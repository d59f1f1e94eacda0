package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.CountsWriter;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.sample.StoredRelease;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The counts files, snapshots and JSON results of a release open whole and keep their verdicts. */
final class StoredResultsTest extends ReadCommandFixture {
    private static final ObjectMapper JSON = new ObjectMapper();

    @BeforeEach
    void copyFiles() throws IOException {
        StoredRelease.copyTo(folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"scenario.counts", "sql.counts", "suite-same.counts", "snapshot-same/shop.counts"})
    void readsEveryBlockOfACountsFile(String name) throws IOException {
        Path copy = folder.resolve("copy.counts");

        CountsWriter.write(CountsReader.read(folder.resolve(name)), copy);

        assertThat(copy).hasSameBinaryContentAs(folder.resolve(name));
    }

    @ParameterizedTest
    @CsvSource({"suite, suite-same.counts, suite-grown.counts", "snapshot, snapshot-same, snapshot-grown"})
    void countsKeepTheirVerdicts(String baseline, String same, String grown) throws IOException {
        assertThat(read(0, same, "--baseline", baseline).out()).containsPattern(": [12] pass");
        assertThat(read(3, grown, "--baseline", baseline, "--json", "now.json").out())
                .contains("Shop.order(Shop.java:11) has changed");

        JsonNode limits = JSON.readTree(text(baseline + ".json")).path("limits");
        assertThat(limits).isNotEmpty();
        assertThat(JSON.readTree(text("now.json")).path("limits")).containsExactlyElementsOf(limits);
    }

    @ParameterizedTest
    @ValueSource(strings = {"main.json", "suite.json", "snapshot.json"})
    void aResultIsReadWholeAndStillFails(String name) throws Exception {
        assertThat(ReportDocument.read(text(name)).json()).isEqualTo(text(name));
        assertThat(run(3, "merge", name, "-o", "report.html").out()).contains("Shop.order(Shop.java:11)");
    }
}
