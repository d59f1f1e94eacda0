package dev.postage.report.result;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.postage.report.document.DocumentException;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.document.format.HtmlReport;
import dev.postage.report.document.format.MarkdownReport;
import dev.postage.report.document.format.TerminalReport;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.SampleReports;
import dev.postage.report.verdict.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

final class ResultTest {
    private static final JsonMapper MAPPER = new JsonMapper();
    private static final Path STORED = Path.of("src/test/resources/report");

    @Test
    void hidesTheCredentialsOfUrlsInAStoredFailure() {
        assertThat(new Result.Failure("app", "it printed 'amqp://ann:s3cret@broker/?key=s3cret'").failure())
                .isEqualTo("it printed 'amqp://***@broker/?***'");
    }

    @Test
    void everyReportLooksTheSameAfterItWasSavedAsJson() throws Exception {
        for (Report report : List.of(
                SampleReports.loops(),
                SampleReports.breaches(),
                SampleReports.doubts(),
                SampleReports.proofs(),
                SampleReports.open())) {
            Result direct = Result.of(report);

            Result saved = ReportDocument.read(ReportDocument.of(direct).json()).result();

            assertThat(saved).isEqualTo(direct);
            assertThat(saved.exitCode()).isEqualTo(report.exitCode().code());
            assertThat(TerminalReport.render(saved, true)).isEqualTo(TerminalReport.render(direct, true));
            assertThat(MarkdownReport.render(saved)).isEqualTo(MarkdownReport.render(direct));
            assertThat(HtmlReport.render(saved, List.of(), Optional.empty()))
                    .isEqualTo(HtmlReport.render(direct, List.of(), Optional.empty()));
        }
    }

    /** A file that the first release with this schema wrote. */
    @Test
    void aStoredFileIsReadWholeAndShown() throws Exception {
        String stored = Files.readString(STORED.resolve("stored.json"));
        Result document = ReportDocument.read(stored).result();
        assertThat(ReportDocument.of(document).json()).isEqualTo(stored);
        Golden.matches("markdown-stored.md", MarkdownReport.render(document));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "[1, }; line 1, column 5: this is not valid JSON. Name a report that was written with --json",
                "''; /: ",
                "[]; /: must be an object, but is a list",
                "{}; /: 'schema' is missing: write the file again with --json",
                "{\"schema\": \"1\"}; /schema: must be a whole number of at most 15 digits, but is \"1\"",
                "{\"schema\": 3}; /schema: schema 3 is not supported, only 1 and 2: use the version of Postage that"
                        + " wrote the file",
                "{\"schema\": 1, \"exitCode\": 0}; /: 'fingerprint' is missing",
                "{\"schema\": 1, \"exitCode\": 0, \"fingerprint\": {\"a\": 1}}; /fingerprint/a: must be text, but is 1"
            })
    void rejectsAnInvalidReportAndGivesThePosition(String text, String message) {
        assertThatExceptionOfType(DocumentException.class)
                .isThrownBy(() -> ReportDocument.read(text).result())
                .withMessageStartingWith(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '~',
            value = {
                "'verdict' : 'breach'; 'verdict' : 'fine'; /scenarios/0/verdict: must be one of pass, improved,"
                        + " not-checked, breach,"
                        + " no-baseline, not-comparable, not-exact, but is 'fine': write the file again with --json",
                "'kind' : 'configuration'; 'kind' : 'rumour'; /scenarios/0/limits/0/origin/kind: must be one of"
                        + " command-line, configuration, built-in, but is 'rumour': write the file again with --json",
                "'messages' : 100,; 'messages' : 0,; /scenarios/0/messages: must be a whole number of at least 1, but"
                        + " is 0: write the file again with --json",
                "'percent' : 1,; 'percent' : 'some',; /scenarios/0/limits/0/percent: must be a number of at most 40"
                        + " digits, but is 'some': write the file again with --json"
            })
    void reportsAWrongValueWithItsPositionAndTheAllowedValues(String right, String wrong, String message)
            throws Exception {
        String stored = Files.readString(STORED.resolve("stored.json"));
        String text = stored.replaceFirst(right.replace('\'', '"'), wrong.replace('\'', '"'));
        assertThatExceptionOfType(DocumentException.class)
                .isThrownBy(() -> ReportDocument.read(text).result())
                .withMessage(message.replace('\'', '"'));
    }

    @Test
    void readsACauseFromALaterReleaseAsUnknown() throws Exception {
        String stored = Files.readString(STORED.resolve("stored.json")).replace("\"clock\"", "\"phase of the moon\"");
        assertThat(ReportDocument.of(ReportDocument.read(stored).result()).json())
                .isEqualTo(stored.replace("phase of the moon", "unknown"));
    }

    /** Each value of a report is replaced by each of these in turn: the result must be a page or a DocumentException. */
    @Tag("ci")
    @Test
    void anyCorruptedValueYieldsAPageOrAnErrorMessage() throws Exception {
        List<JsonNode> replacements = List.of(
                MAPPER.readTree("null"),
                MAPPER.readTree("-1"),
                MAPPER.readTree("0"),
                MAPPER.readTree("999999999999999"),
                MAPPER.readTree("9223372036854775808"),
                MAPPER.readTree("1e999999"),
                MAPPER.readTree("\"<b>\""),
                MAPPER.readTree("[]"),
                MAPPER.readTree("{}"));
        int refused = 0;
        int shown = 0;
        for (String json : List.of(
                ReportDocument.of(Result.of(SampleReports.breaches())).json(),
                ReportDocument.of(Result.of(SampleReports.doubts())).json(),
                Files.readString(Path.of("src/test/resources/golden/cli/read-calls.json")))) {
            JsonNode document = MAPPER.readTree(json);
            // one scenario of each kind has everything the others have
            while (document.path("scenarios").size() > 2) {
                ((ArrayNode) document.path("scenarios")).remove(1);
            }
            Result intact = ReportDocument.read(document.toString()).result();
            assertShown(intact);
            for (Runnable damage : damages(document, replacements)) {
                damage.run();
                try {
                    Result damaged = ReportDocument.read(document.toString()).result();
                    if (!damaged.equals(intact)) {
                        assertShown(damaged);
                    }
                    shown++;
                } catch (DocumentException e) {
                    assertThat(e.getMessage())
                            .startsWith("/")
                            .containsPattern(
                                    "must be .+, but is | is missing: | is not supported, only | are needed, but there"
                                            + " are ");
                    refused++;
                }
            }
        }
        assertThat(refused).isGreaterThan(1_000);
        assertThat(shown).isGreaterThan(1_000);
    }

    private static void assertShown(Result document) {
        assertThat(HtmlReport.render(document, List.of(), Optional.empty())).doesNotContain("<b></b>");
        assertThat(TerminalReport.render(document, false)).endsWith(")\n");
        assertThat(MarkdownReport.render(document)).startsWith("### ");
    }

    /** Each replaces one value, and puts back the one that was replaced before. */
    private static List<Runnable> damages(JsonNode root, List<JsonNode> replacements) {
        List<Runnable> damages = new ArrayList<>();
        List<JsonNode> open = new ArrayList<>(List.of(root));
        while (!open.isEmpty()) {
            JsonNode node = open.remove(open.size() - 1);
            if (node instanceof ObjectNode object) {
                for (String name : iterable(object)) {
                    JsonNode before = object.get(name);
                    open.add(before);
                    replacements.forEach(replacement -> damages.add(() -> object.set(name, replacement)));
                    damages.add(() -> object.set(name, before));
                }
            } else if (node instanceof ArrayNode array && !array.isEmpty()) {
                open.add(array.get(0));
            }
        }
        return damages;
    }

    private static List<String> iterable(ObjectNode object) {
        List<String> names = new ArrayList<>();
        object.propertyNames().forEach(names::add);
        return names;
    }
}
