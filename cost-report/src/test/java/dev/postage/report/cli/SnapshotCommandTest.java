package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.ItemCount;
import dev.postage.agent.counts.MetricCount;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.PointCounts.Cost;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.report.sample.Golden;
import dev.postage.report.sample.ServiceSample;
import dev.postage.report.watch.costs.ServiceTotals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SnapshotCommandTest {
    @TempDir
    private Path folder;

    @BeforeEach
    void writeSnapshots() throws IOException {
        ServiceSample jvm = new ServiceSample(0).row("GET /idle", 5, 10).row("POST /orders", 11, 100);
        jvm.write(10, folder.resolve("before/1.counts"));
        jvm.row("GET /new", 2, 7).row("POST /orders", 21, 150).write(20, folder.resolve("after/1.counts"));
        new ServiceSample(15).row("POST /orders", 4, 100).write(20, folder.resolve("young/1.counts"));
        new ServiceSample(5).row("POST /orders", 4, 100).write(20, folder.resolve("old/2.counts"));
        Files.createDirectory(folder.resolve("empty"));
        Files.writeString(folder.resolve("damaged.counts"), "text");
    }

    @Test
    void aDifferenceHasOnlyTheWorkOfItsPeriod() throws IOException {
        assertThat(snapshot(0, "after --since before -o load.counts").err())
                .isEqualTo("Saved 12 requests of 1 JVM in load.counts\n");

        RawCounts load = CountsReader.read(folder.resolve("load.counts"));
        ServiceCounts service = load.service().orElseThrow();
        assertThat(load.points()).extracting(PointCounts::sourceName).containsExactly("GET /new", "POST /orders");
        assertThat(service.rows()).extracting(ServiceCounts.Row::continued).containsExactly(false, true);
        assertThat(load.points().get(1).later())
                .isEqualTo(new Cost(
                        2_000, 10, 4_000, List.of(new MetricCount(0, 30)), List.of(new ItemCount(0, "select ?", 30))));
        assertThat(service.background())
                .containsExactly(new ServiceCounts.Background("timer-*", new Cost(500_000, 0, 0)));
        assertThat(ServiceTotals.of(load).requests().get("POST /orders").later().highest())
                .isEmpty();
    }

    @Test
    void includesAJvmThatStartedDuringThePeriod() {
        assertThat(snapshot(0, "after young --since before -o load").err())
                .contains("had its first request in this period", "Saved 16 requests of 2 JVMs");
        assertThat(folder.resolve("load").toFile().list()).containsOnly("after-1.counts", "young-1.counts");
    }

    @ParameterizedTest
    @CsvSource({
        "1, before --since after -o load, Swap them",
        "1, young --since before -o load, from the same start of a JVM",
        "1, after old --since before -o load, the earlier snapshot lacks the JVM",
        "1, after --since after -o load, no request ended between",
        "1, after --since empty -o load, holds no snapshot",
        "1, before after -o load, snapshots of the same JVM",
        "1, after old -o load.counts, Name a folder",
        "1, after -o after/copy.counts, which it is taken from",
        "1, after --since before -o before, which it is taken from",
        "1, after -o old, belongs to another JVM",
        "1, empty -o load, no JVM has reported a request",
        "1, missing -o load, does not exist",
        "1, damaged.counts -o load, not a counts file",
        "2, after, say where to write",
        "2, after --since before --for 1s -o load, Use only one",
        "2, after --for 1s --prometheus -, Prometheus needs totals"
    })
    void explainsWhyItSavesNothing(int exitCode, String arguments, String message) {
        assertThat(snapshot(exitCode, arguments).err()).contains(message);
        assertThat(folder.resolve("load")).doesNotExist();
    }

    @Test
    void writesASeriesForEachJvmAndEscapesNames() throws Exception {
        new ServiceSample(1).row("GET /\"a\\b\n\033[2J (failed)", 1, 0).write(2, folder.resolve("old/3.counts"));

        snapshot(0, "old --prometheus postage.prom");

        String text = snapshot(0, "old --prometheus -").out();
        assertThat(folder.resolve("postage.prom")).hasContent(text);
        Golden.matches("cli/prometheus.txt", text);
    }

    @Test
    void givesTheFailuresAndSuccessesOfARouteOneLabel() throws Exception {
        new ServiceSample(1).row("GET /ok", 3, 0).row("GET /ok (failed)", 1, 0).write(2, folder.resolve("shop.counts"));

        assertThat(snapshot(0, "shop.counts --prometheus -").out().lines())
                .contains(
                        "postage_requests_failed_total{jvm=\"shop\",request=\"GET /ok (failed)\"} 1",
                        "postage_request_outcomes_total{jvm=\"shop\",request=\"GET /ok\",outcome=\"failure\"} 1",
                        "postage_request_outcomes_total{jvm=\"shop\",request=\"GET /ok\",outcome=\"success\"} 3");
    }

    private TestConsole snapshot(int exitCode, String arguments) {
        TestConsole console = new TestConsole(folder, Map.of());
        assertThat(console.execute(("snapshot " + arguments).split(" ")))
                .as(console::err)
                .isEqualTo(exitCode);
        return console;
    }
}
