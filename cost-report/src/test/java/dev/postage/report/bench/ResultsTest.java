package dev.postage.report.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.postage.report.bench.output.ThroughputPage;
import dev.postage.report.sample.Golden;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;

/** Checks the JSON format, and the results that are committed to the repository. */
final class ResultsTest {
    private static final Path DOCS = Path.of("..", "docs", "results");
    private static final Conditions CONDITIONS = new Conditions(
            "2026-12-01T10:00:00Z",
            new Conditions.Machine(2, "", 1L << 34, "Linux 6 amd64"),
            new Conditions.Software("OpenJDK 17", "RabbitMQ 4.0.5", "client 5", "0".repeat(64), "0123456789ab+"),
            90_000,
            512,
            5);

    @Test
    void followsItsSchemaWhetherItIsCompleteOrNot() throws IOException {
        ThroughputRecorder ledger = new ThroughputRecorder(CONDITIONS);
        ledger.announce("classic", "classic", 512, List.of("raw", "library"));
        assertThat(ledger.results()).isEmpty();
        ledger.add("classic", "raw", Samples.sample(1, 10_000, 0.9, 0));
        assertThat(violations(ledger.results().orElseThrow().json())).isEmpty();
        ledger.add("classic", "library", Samples.sample(1, 10_100, 0.9, 0));
        ledger.add("classic", "raw", Samples.sample(2, 10_000, 0.9, 0));
        ledger.add("classic", "library", Samples.sample(2, 10_300, 0.9, 0));
        ledger.add("classic", "raw", new Delay(2_000, 6_000, 100_000, 200_000, 300_000, 400_000));
        ledger.complete();
        String json = ledger.results().orElseThrow().json();
        assertThat(violations(json)).isEmpty();
        assertThat(Results.read(json).json()).isEqualTo(json);
        assertThat(violations(json.replace("\"rounds\"", "\"turns\""))).isNotEmpty();
    }

    @Test
    void rejectsANullOrMissingName() throws IOException {
        ThroughputRecorder ledger = new ThroughputRecorder(CONDITIONS);
        ledger.announce("classic", "classic", 512, List.of("raw"));
        ledger.add("classic", "raw", Samples.sample(1, 10_000, 0.9, 0));
        String json = ledger.results().orElseThrow().json();
        for (String damaged : List.of("\"name\" : null", "\"remarks\" : \"classic\"")) {
            assertThatThrownBy(() -> Results.read(json.replaceFirst("\"name\" : \"classic\"", damaged)))
                    .isInstanceOf(JacksonException.class);
        }
    }

    @Test
    void refusesOtherDocuments() {
        assertThatThrownBy(() -> Results.read("{\"schema\": 1, \"verdicts\": []}"))
                .isInstanceOf(JacksonException.class);
    }

    @Test
    void theCommittedTableMatchesTheCommittedResults() throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> kept = Files.newDirectoryStream(DOCS.resolve("throughput"), "*.json")) {
            kept.forEach(files::add);
        }
        files.sort(null);
        List<Results> all = new ArrayList<>();
        for (Path file : files) {
            assertThat(violations(Files.readString(file))).as(file.toString()).isEmpty();
            all.add(Results.read(Files.readString(file)));
        }
        assertThat(all).isNotEmpty();
        String page = ThroughputPage.render(all);
        int figures = page.indexOf("\n## All figures\n");
        String summary = page.substring(0, figures);
        assertCommitted("data/throughput.tsv", tablesOf(summary));
        Golden.matches("throughput-figures.txt", page.substring(figures));
        Collections.reverse(all);
        assertThat(ThroughputPage.render(all)).as("other order of files").isEqualTo(page);
    }

    /** Joins the tables of all brokers as tab-separated values. */
    private static String tablesOf(String summary) {
        StringBuilder table = new StringBuilder();
        String broker = "";
        for (String line : summary.lines().toList()) {
            boolean header = line.startsWith("| scenario ");
            if (line.startsWith("## ")) {
                broker = line.substring(3);
            } else if (line.startsWith("| ") && (!header || table.isEmpty())) {
                String cells = line.substring(2, line.length() - 2).replace(" | ", "\t");
                table.append((header ? "broker" : broker) + "\t" + cells + "\n");
            }
        }
        return table.toString();
    }

    private static void assertCommitted(String name, String text) throws IOException {
        if (Boolean.getBoolean("golden.refresh")) {
            Files.writeString(DOCS.resolve(name), text);
        }
        assertThat(text).as(name).isEqualTo(Files.readString(DOCS.resolve(name)));
    }

    private static List<String> violations(String json) throws IOException {
        try (InputStream schema =
                Results.class.getResourceAsStream("/dev/postage/report/postage-throughput-1.schema.json")) {
            Schema rules = SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                    .getSchema(schema);
            return rules.validate(json, InputFormat.JSON).stream()
                    .map(Object::toString)
                    .toList();
        }
    }
}
