package dev.postage.agent.it;

import static java.util.Map.entry;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dev.postage.agent.counts.CountsReader;
import dev.postage.agent.counts.HandlerRow;
import dev.postage.agent.counts.PointCounts;
import dev.postage.agent.counts.RawCounts;
import dev.postage.agent.counts.ServiceCounts;
import dev.postage.agent.counts.SnapshotRequest;
import dev.postage.agent.counts.ThreadCounts;
import dev.postage.agent.it.ShopRun.Row;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each request gets its own work, on whichever thread that runs. From JDK 21 on, the server uses virtual threads. */
@Tag("ci")
class RequestsIT {

    private static final int REQUESTS = 16 * 3;

    private static final String[] LOAD = {
        "16",
        "3",
        "/plain/#",
        "POST /plain",
        "BREW# /plain",
        "/plain?bad",
        "/missing/#",
        "/filtered",
        "/throws",
        "/submits",
        "/forgets",
        "/schedules",
        "/parallel",
        "/stages",
        "/thread",
        "/loop",
        "/callback"
    };

    private static final Map<String, Row> ROWS = Map.ofEntries(
            row("GET /plain", 1),
            row("POST /plain", 1),
            row("OTHER /plain", 1),
            row("GET /plain (failed)", 1),
            row("GET (no route) (failed)", 0),
            row("GET /filtered", 2),
            row("GET /throws (failed)", 1),
            row("GET /submits", 1),
            row("GET /forgets", 3),
            row("GET /schedules", 1),
            row("GET /parallel", 7),
            row("GET /stages", 2),
            row("GET /thread", 1),
            row("GET /loop", 0),
            row("GET /callback", 1));

    @TempDir
    private Path folder;

    @Tag("each-jdk")
    @Test
    void keepsConcurrentRequestsApart() throws IOException {
        assertRows(ShopRun.counts(folder, ChildRun.VERIFY_ALL, "", LOAD));
    }

    @Tag("each-jdk")
    @ParameterizedTest
    @ValueSource(strings = {",tree=on", ",requests=threads"})
    void listsEachRowAsAThread(String option) throws IOException {
        RawCounts counts = ShopRun.counts(folder, "-Xmx1g", option, LOAD);

        assertRows(counts);
        // once a snapshot has ended the startup, the name of a thread also has the request's handlers
        Map<String, Long> threads = threads(counts)
                .collect(Collectors.toMap(
                        thread -> thread.name().replaceFirst(HandlerRow.SEPARATOR + ".*", ""),
                        ThreadCounts::instructions,
                        Long::sum));
        assertThat(counts.points())
                .allSatisfy(test -> assertThat(threads)
                        .containsEntry(ServiceCounts.THREAD_PREFIX + test.sourceName(), instructions(test)));
    }

    @Test
    void givesNoRowToTheCallbackOfARequestFromBeforeTheLoad() throws IOException {
        String request = "-Dsnapshot.request=" + SnapshotRequest.ROWS.file(folder.resolve("shop.counts"));
        String options = ",requests=threads,snapshots=1000";

        RawCounts counts = ShopRun.counts(folder, request, options, "1", "1", "/defers", "/snapshot", "/defers");

        assertThat(ShopRun.rows(counts)).containsOnlyKeys("GET /defers", "GET /snapshot");
    }

    @Test
    void limitsTheNumberOfRows() throws IOException {
        assertThat(ShopRun.rows(ShopRun.counts(folder, "-Droutes=1010", "", "1", "1010", "/many/#/")))
                .hasSize(1_001)
                .containsEntry(ServiceCounts.OTHER_REQUESTS, Row.each(10, 1));
    }

    @Tag("each-jdk")
    @Test
    void servesThousandsOfRequestsAndThreadsInASmallHeap() throws IOException {
        assertThat(ShopRun.rows(ShopRun.counts(folder, "-Xmx48m", "", "4", "2000", "/stages")))
                .containsOnly(entry("GET /stages", Row.each(8_000, 2)));
    }

    @Tag("each-jdk")
    @Test
    void countsADeliveryPointThatManyThreadsAreIn() throws IOException {
        RawCounts counts =
                ShopRun.counts(folder, "-Xmx1g", ",delivery=" + ShopRun.PROGRAM + "#listen", "16", "100", "/listener");

        assertThat(ShopRun.rows(counts))
                .containsOnly(entry("GET /listener", Row.each(1_600, 1)), entry("listen", Row.each(1_600, 1)));
        assertThat(counts.service().orElseThrow().rows())
                .extracting(ServiceCounts.Row::nested)
                .containsExactly(false, true);
        assertThat(counts.snapshots())
                .as("the marks, which would slow down every delivery")
                .hasSize(1);
    }

    @Test
    @Timeout(300)
    void leavesItsLastSnapshotWhenKilled() throws IOException, InterruptedException {
        Path out = folder.resolve("live.counts");
        List<String> command = ShopRun.command(out, "", "2", "5", "/forgets");
        command.add(0, TestJdk.tested().java().toString());
        Process service = new ProcessBuilder(command).redirectErrorStream(true).start();
        try {
            assertThat(service.inputReader().readLine()).isEqualTo("served");
            while (!Files.exists(out) || !ShopRun.rows(CountsReader.read(out)).containsValue(Row.each(10, 3))) {
                Thread.sleep(100);
            }
        } finally {
            service.destroyForcibly().waitFor();
        }
        assertThat(CountsReader.read(out).service().orElseThrow().running()).isTrue();
    }

    private static void assertRows(RawCounts counts) {
        assertThat(ShopRun.rows(counts)).containsExactlyInAnyOrderEntriesOf(ROWS);
        List<ServiceCounts.Background> background =
                counts.service().orElseThrow().background();
        assertThat(background.stream()
                        .map(row -> entry(row.name(), ShopRun.calls(row.cost().extra())))
                        .filter(row -> row.getValue() > 0))
                .containsOnly(entry("answers-*", (long) REQUESTS), entry("event-loop", 1L));
        long inRows =
                counts.points().stream().mapToLong(RequestsIT::instructions).sum()
                        + background.stream()
                                .mapToLong(row -> row.cost().instructions())
                                .sum();
        // the server's timers go on between the two readings
        assertThat(inRows)
                .isCloseTo(threads(counts).mapToLong(ThreadCounts::instructions).sum(), withinPercentage(0.1));
    }

    private static Stream<ThreadCounts> threads(RawCounts counts) {
        return counts.snapshots().get(0).threads().stream();
    }

    private static long instructions(PointCounts test) {
        return test.first().instructions() + test.later().instructions();
    }

    private static Map.Entry<String, Row> row(String name, long calls) {
        return entry(name, Row.each(REQUESTS, calls));
    }
}
