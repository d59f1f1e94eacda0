package dev.postage.report.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.agent.counts.ServiceCounts.Kind;
import dev.postage.report.sample.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How {@code postage read} shows and judges the rows of a service. */
final class ReadRequestsTest extends ReadCommandFixture {
    private static final Map<String, byte[]> VERSIONS = new HashMap<>();

    @BeforeAll
    static void compile(@TempDir Path classes) throws Exception {
        for (Map.Entry<String, String> version : Map.of("same", "null", "edited", "this", "heavier", "new Orders()")
                .entrySet()) {
            Path target = classes.resolve(version.getKey());
            Sources.compile(
                    target,
                    "",
                    Map.of("Orders", "class Orders { Object place() { return " + version.getValue() + "; } }"));
            VERSIONS.put(version.getKey(), Files.readAllBytes(target.resolve("Orders.class")));
        }
    }

    private static ServiceCountsFile service(String version) {
        return new ServiceCountsFile(VERSIONS.get(version));
    }

    private String output(int exitCode, ServiceCountsFile counts, String... options) throws IOException {
        counts.write(folder.resolve("a.counts"));
        return read(
                        exitCode,
                        Stream.concat(Stream.of("a.counts"), Stream.of(options)).toArray(String[]::new))
                .out();
    }

    private void save(ServiceCountsFile counts) throws IOException {
        output(0, counts, "--strict", "--save-baseline", "main");
    }

    private String check(int exitCode, ServiceCountsFile counts) throws IOException {
        return output(exitCode, counts, "--baseline", "main");
    }

    @Test
    void showsRequestsAndBackgroundWorkThatAddUp() throws IOException {
        ServiceCountsFile counts = service("same")
                .orders(90_000, 20_000, 30_000)
                .row(Kind.ENDPOINT, "GET /<b> (failed)", 700)
                .row(Kind.JOB, "purge", 300, 200);
        counts.conditions.put("program.libraryWarnings", "Postage does not support this version of Jetty.");
        String shown = output(0, counts, "--json", "result.json");

        assertThat(shown)
                .containsPattern("3 +25,000 +30,000 +250 +6,250 +2.5 +3  POST /orders\n")
                .containsPattern("2,000 +5 +160  background: <pool>-")
                .containsPattern("661,200 +100.0 % +total")
                .containsSubsequence(
                        "Shop.purge", "Failed requests", "GET /<b> (failed), first only", "this version of Jetty");
        assertThat(run(0, "merge", "result.json").out()).contains("661,200", "this version of Jetty");
    }

    @Test
    void warnsOnceAboutAnUntestedJdk() throws IOException {
        ServiceCountsFile counts = service("same").orders(90_000, 20_000, 30_000);
        counts.conditions.put("java.runtime.version", "99-ea+1");

        assertThat(output(0, counts)).containsOnlyOnce("has not been tested on Java 99");
    }

    @Test
    void marksTheFailuresOfAListenerAndShortensItsThreads() throws IOException {
        ServiceCountsFile counts = service("same");
        counts.thrown = 2;
        counts.threads = "org.springframework.kafka.KafkaListenerEndpointContainer#*-*-C-*";

        assertThat(output(0, counts.row(Kind.LISTENER, "ship", 900, 300, 300)))
                .contains("Shop.ship, 2 failed", "Container#*-*-C-*")
                .doesNotContain(counts.threads);
    }

    @Test
    void explainsASnapshotFromBeforeTheFirstRequest() throws IOException {
        ServiceCountsFile counts = service("same");
        counts.running = true;
        counts.write(folder.resolve("a.counts"));

        assertThat(read(1, "a.counts").err()).contains("had handled no request", "postage snapshot");
    }

    @ParameterizedTest
    @ValueSource(strings = {"GET /a b/{id}", "GET /files/**", "POST /v1/{name:(a|b)+}:cancel", "GET / (failed)"})
    void limitsAndSavesAnyRoute(String route) throws IOException {
        ServiceCountsFile counts = service("same").row(Kind.ENDPOINT, route, 90_000, 40_000);
        output(0, counts, "--limit", route + ":sql.statements<=4");
        output(3, counts, "--limit", route + ":sql.statements<=3");
        output(2, counts, "--limit", "PUT /:sql.statements<=3");
        save(counts);
        assertThat(check(0, counts)).contains("1 pass");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            unchanged code,               same,    5000 1000 1000 1000, 9000 9000 9000 9000,      0
            every request grows,          edited,  5000 1000 1000 1000, 5200 1200 1200 1200,      3
            one slow request,             edited,  5000 1000 1000 1000, 5000 1000 1900 1000,      0
            new work in one request,      heavier, 5000 1000 1000 1000, 5000 1000 1900 1000,      3
            a statement in one request,   edited,  9000 9000 9000 9000, 9000 9000 10000 9000,     3
            a large request is added,     heavier, 5000 1000 1000 1000, 5000 1000 1000 1000 90000, 0
            growth beside a new request,  heavier, 5000 1000 1000 1000, 5200 1200 1200 1200 90000, 3
            small requests are removed,   heavier, 5000 1000 3000 3000 3000, 5000 3000 3000 3000, 0
            two requests swap places,     heavier, 50000 10000,         10000 50000,              0
            one request varies,           edited,  5000,                6000,                     0
            one request does more,        heavier, 5000,                6000,                     3
            it also gets a second one,    heavier, 10000,               30000 30000,              3
            """)
    void tellsGrowthFromNoiseAndFromOtherRequests(String story, String version, String before, String now, int exitCode)
            throws IOException {
        save(service("same").orders(numbers(before)));
        assertThat(check(exitCode, service(version).orders(numbers(now))))
                .as(story)
                .contains(exitCode == 0 ? "Grew without failing" : "has changed, and POST /orders costs more");
    }

    private static long[] numbers(String text) {
        return Stream.of(text.split(" ")).mapToLong(Long::parseLong).toArray();
    }

    @Test
    void aSmallRequestThatUsesASocketMayVary() throws IOException {
        save(withSockets("same").orders(29_000, 11_800, 12_000, 12_000));
        check(0, withSockets("heavier").orders(29_000, 12_399, 19_000, 12_399));
        check(3, withSockets("heavier").orders(33_000, 16_000, 16_000, 16_000));
    }

    private static ServiceCountsFile withSockets(String version) {
        ServiceCountsFile counts = service(version);
        counts.operation = "socket.writes";
        return counts;
    }

    @Test
    void aTestMayPollForLonger() throws IOException {
        save(service("same").orders(1_000).row(Kind.TEST, "polls", 10_000));
        assertThat(check(0, service("heavier").orders(1_000).row(Kind.TEST, "polls", 50_000)))
                .contains("had to wait longer");
        check(3, service("heavier").orders(1_000).row(Kind.TEST, "polls", 19_000));
    }

    @Test
    void namesRowsThatFailOrVanishUntilTheBaselineIsSaved() throws IOException {
        save(service("same").row(Kind.TEST, "buys", 100).orders(1_000).row(Kind.LISTENER, "ship", 100));
        ServiceCountsFile now =
                service("edited").row(Kind.TEST, "buys", 100).row(Kind.ENDPOINT, "POST /orders (failed)", 100);

        assertThat(check(0, now))
                .contains(
                        "not compared: POST /orders.",
                        "this time: Shop.ship.",
                        "1 now failing, 1 more no longer called");
        save(now);
        assertThat(check(0, now)).endsWith(": 2 pass (exit code 0)\n");
    }

    @Test
    void aBaselineWithoutRequestsIsComparedWithoutHandedOverWork() throws IOException {
        ServiceCountsFile before = service("same").row(Kind.LISTENER, "ship", 1_000, 1_000);
        before.tracksRequests = false;
        save(before);
        ServiceCountsFile now = service("heavier").orders(1_000);
        now.handedOver = 20_000;

        assertThat(check(4, now.row(Kind.LISTENER, "ship", 21_000, 21_000)))
                .contains("lacks work on other threads", "Compared without the work");
        output(4, now, "--baseline", "main", "--json", "x.json");
        assertThat(text("x.json")).containsPattern("\"lacks\" : \\[\\s+\"other-threads\"");
        assertThat(run(4, "merge", "x.json").out()).contains("lacks work on other threads");
        check(3, service("heavier").row(Kind.LISTENER, "ship", 1_000, 1_100));
    }

    @Test
    void readsAStoredBaselineOfRequests() throws IOException {
        Files.copy(
                STORED.resolve("requests.tests"),
                Files.createDirectory(folder.resolve("baselines")).resolve("main.tests"));
        check(0, service("same").orders(50_000, 10_000, 19_000, 10_000));
        check(3, service("same").orders(50_000, 22_000, 22_000, 22_000));
    }

    @Test
    void onlyTheSnapshotOfAServiceCanPass() throws IOException {
        ServiceCountsFile counts = service("same").orders(1_000);
        counts.running = true;
        Files.writeString(folder.resolve("a.counts.owner"), "1 12000");
        output(4, counts, "--limit", "*:objects<=99");

        Files.writeString(folder.resolve("a.counts.owner"), "1 500");
        assertThat(output(0, counts, "--limit", "*:objects<=99")).contains("1 pass, from a snapshot");
        assertThat(output(4, counts.row(Kind.TEST, "buys", 100), "--limit", "*:objects<=99"))
                .contains("Incomplete: a.counts");
    }

    @Test
    void aDifferenceOfSnapshotsHasNoFirstRequestAndNoMaximum() throws IOException {
        ServiceCountsFile counts = service("same");
        counts.continued = true;
        save(counts.orders(0, 1_000, 3_000));

        assertThat(text("baselines/main.tests")).doesNotContain("POST /orders first");
        assertThat(output(
                        0,
                        counts,
                        "--baseline",
                        "main",
                        "--verbose",
                        "--json",
                        "result.json",
                        "--limit",
                        "*:instructions<=2000"))
                .containsPattern(" 2 +2,000 ")
                .doesNotContain("3,000", ", first run");
        run(0, "merge", "result.json");
        assertThat(output(0, counts, "--no-baseline", "--limit", "*:cold.objects<=1"))
                .contains("1 cannot tell (not checked)");
    }

    @Test
    void aFixedLimitOnTestsLeavesTheirServerAlone() throws IOException {
        ServiceCountsFile counts = service("same").orders(5_000, 5_000).row(Kind.TEST, "buys", 100);
        output(0, counts, "--limit", "*:instructions<=1000");
        output(3, counts, "--limit", "* /*:instructions<=1000");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            in the first request,       10000 900 900 900,     20000 900 900 900,     3
            in a new first statement,   900 900 900 900,       10000 900 900 900,     3
            in one of many requests,    9000 9000 9000 9000 9000 9000 9000, 9000 9000 9000 10000 9000 9000 9000, 3
            the real request moves up,  9000 10000 9000 9000,  10000 9000 9000 9000,  0
            the real request moves on,  10000 9000 9000 9000,  9000 10000 9000 9000,  0
            """)
    void oneMoreStatementCountsInAnyRequest(String story, String before, String now, int exitCode) throws IOException {
        output(0, service("same").orders(numbers(before)), "--save-baseline", "main");

        assertThat(check(exitCode, service("heavier").orders(numbers(now))))
                .as(story)
                .contains(exitCode == 0 ? "(exit code 0)" : "sql.statements");
    }

    @Test
    void aStatementThatWasSavedInTheFirstRequestCannotComeBackUnnoticed() throws IOException {
        output(0, service("heavier").orders(20_000, 900, 900), "--save-baseline", "main");
        output(0, service("same").orders(19_000, 900, 900), "--save-baseline", "main");

        check(3, service("heavier").orders(20_000, 900, 900));
    }

    @Test
    void oneMoreStatementFailsTheDefaultGateAndNamesTheListener() throws IOException {
        output(0, service("same").row(Kind.LISTENER, "ship", 19_900, 19_900), "--save-baseline", "main");

        assertThat(check(3, service("heavier").row(Kind.LISTENER, "ship", 20_000, 20_000)))
                .contains("has changed, and the listener Shop.ship costs more");
    }
}
