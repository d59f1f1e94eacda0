package dev.postage.report.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.postage.report.cost.MetricId;
import dev.postage.report.cost.Phase;
import dev.postage.report.runs.Items;
import dev.postage.report.sample.BuiltIns;
import dev.postage.report.sample.Samples;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How baseline files keep the built-in metrics and their items. */
final class BuiltInBaselineTest {
    private static final String SQL = "sql.statements";
    private static final String STATEMENT = "select * from item where order_id = ?";

    @TempDir
    private Path folder;

    @Test
    void onlyMetricsThatAreNotZeroHaveALine() throws Exception {
        assertThat(save(service(STATEMENT, 96, 104)).lines())
                .filteredOn(line -> line.matches("  (steady|lowest|highest|metric|item) .*"))
                .containsExactly(
                        "  steady 43345 102 4840",
                        "  metric native.calls 2",
                        "  metric retained.bytes 56.1",
                        "  item retained.bytes 56 shop.Order",
                        "  metric socket.bytes.read 96 96 104",
                        "  metric sql.statements 3",
                        "  item sql.statements 3 " + STATEMENT);
    }

    @Test
    void aKeptFileOfVersionFourStillOpens() throws Exception {
        Recorded raw = new Baselines(Path.of("src", "test", "resources", "baselines"))
                .read("version-4")
                .scenarios()
                .get("raw");

        assertThat(Items.of(raw.figures().steady(), SQL)).isEqualTo(Map.of(STATEMENT, 3_000L));
        assertThat(raw.spread())
                .isEqualTo(Recorded.of(service(STATEMENT, 96, 104).cost()).spread());
        assertThat(raw.hasItems(MetricId.parse("native.calls").orElseThrow())).isFalse();
        assertThat(raw.defaultLimits()).hasSize(19);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " select a  b ",
                "select x[1]\n  from \"t\" -- a=1\r\n",
                "select <<<<<<< \\s from #scenario x",
                "\u00a0\u2028\ud800]"
            })
    void anyStatementSurvives(String text) throws Exception {
        save(service(text, 96, 96));

        assertThat(Items.of(
                        new Baselines(folder)
                                .read("main")
                                .scenarios()
                                .get("raw")
                                .figures()
                                .steady(),
                        SQL))
                .isEqualTo(Map.of(text, 3_000L));
    }

    @Test
    void savingAgainChangesNothingWithinTheNoise() throws Exception {
        String first = save(service(STATEMENT, 96, 104));

        assertThat(save(service(STATEMENT, 101, 108)
                        .and("retained.bytes", 55.7)
                        .and("retained.bytes[shop.Order]", 55.7)))
                .isEqualTo(first);
    }

    @Test
    void savingAgainRecordsAnotherStatementOrCount() throws Exception {
        save(service(STATEMENT, 96, 104));

        assertThat(save(service("select ?", 96, 104)))
                .contains("item sql.statements 3 select ?\n")
                .doesNotContain(STATEMENT);
        assertThat(save(service("select ?", 96, 104).and("file.syncs", 1))).contains("metric file.syncs 1\n");
    }

    @Test
    void aFileThatIsCutOffAtAnyLineIsAnError() throws Exception {
        List<String> lines = BaselineWriter.text(BaselineFile.of(
                                "main",
                                List.of(new BuiltIns()
                                        .cost(Samples.consumer(1, 1, 16).fingerprint("vm.mode", "mixed"))))
                        .scenarios())
                .lines()
                .toList();

        for (int kept = lines.indexOf("scenario raw") + 1; kept < lines.size(); kept++) {
            String cut = String.join("\n", lines.subList(0, kept)) + "\n";
            assertThatExceptionOfType(BaselineFormatException.class)
                    .isThrownBy(() -> BaselineReader.read("main.txt", cut));
        }
    }

    @Test
    void aSuiteGetsOnlyTheDefaultLimitsThatNeedNoSpread() throws Exception {
        List<MetricId> all = new BuiltIns().cost().metrics();

        assertThat(SuiteLimits.currentDefaults(all, Phase.COLD, 1))
                .extracting(limit -> limit.metric().label())
                .containsExactly("instructions", "blocks", "bytes", "file.syncs", "http.calls", "sql.commits", SQL);
        assertThat(SuiteLimits.currentDefaults(all, Phase.STEADY, 1_000))
                .extracting(limit -> limit.metric().label())
                .contains("socket.writes", "file.writes")
                .doesNotContain("waits", "handoffs");
    }

    private static BuiltIns service(String statement, double leastRead, double mostRead) {
        return BuiltIns.of(SQL, 3)
                .and(Items.key(SQL, statement), 3)
                .and("socket.bytes.read", leastRead, mostRead)
                .and("retained.bytes", 56.1)
                .and("retained.bytes[shop.Order]", 56)
                .and("retained.bytes[byte[]]", 0.1)
                .and("native.calls", 2)
                .and("native.calls[java.lang.System.nanoTime]", 2);
    }

    private String save(BuiltIns metrics) throws Exception {
        Baselines baselines = new Baselines(folder);
        return Files.readString(
                baselines.write(BaselineFile.of("main", List.of(metrics.cost())).keeping(baselines.read("main"))));
    }
}
