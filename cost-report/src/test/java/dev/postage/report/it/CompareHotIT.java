package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.result.ChangedMethod;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares commits of projects with hot methods. */
@Tag("ci")
final class CompareHotIT {
    private static final String BROKER = """
            package broker;
            import java.util.concurrent.*;
            public class Broker {
                static Object kept;
                [[// postage:hot|// the mark is gone]]
                public static void decode(int size) { if (size > 0) payload(size); spin([[100|101]]); }
                static void payload(int size) {
                    kept = new byte[size];
                    [[|kept = new byte[size];]]
                }
                // postage:hot
                public static void stamp() { spin(100); }
                public static [[|synchronized]] void log() { spin(100); }
                public static void route(int n) {
                    spin(100);
                    [[|spin(20);]]
                }
                public static void route(String untested) { route(0); }
                static void spin(int n) { while (n-- > 0) {} }
                public static final BlockingQueue<CountDownLatch> INBOX = new LinkedBlockingQueue<>();
                static {
                    Thread loop = new Thread(() -> {
                        try { while (true) { CountDownLatch done = INBOX.take(); route(1); done.countDown(); } }
                        catch (InterruptedException e) {}
                    });
                    loop.setDaemon(true);
                    loop.start();
                }
            }
            """;

    private static final String TEST = """
            package broker;
            public class BrokerTest {
                @org.junit.BeforeClass public static void starts() { Broker.INBOX.size(); }
                @org.junit.Test public void pings() { for (int i = 0; i < 40; i++) { Broker.decode(0); Broker.stamp(); Broker.log(); } }
                @org.junit.Test public void publishes() { Broker.decode(8); }
                @org.junit.Test public void routes() throws Exception {
                    var done = new java.util.concurrent.CountDownLatch(50);
                    for (int i = 0; i < 50; i++) Broker.INBOX.add(done);
                    done.await();
                }
            }
            """;

    private static final String PARSER = """
            package broker;
            public class Parser {
                // Postage: HOT, since every line comes through here
                public static int fields(String line) { return [[line|new String(line)]].split(",").length; }
                // postage:hto
                static int first(String line) { return line.charAt(0); } // postage:ignore
                // postage:hot
                static void reject(String line) { throw new IllegalStateException([[line|new String(line)]]); }
                // postage:hot
                static int width(String line) { return [[line|new String(line)]].length(); }
            }
            """;

    private static final String PARSER_TEST = """
            package broker;
            public class ParserTest {
                @org.junit.Test public void splits() { for (int i = 0; i < 10; i++) Parser.fields("a,b"); }
                @org.junit.Test public void rejects() { try { Parser.reject("a"); } catch (RuntimeException e) {} }
                @org.junit.Test(expected = ArithmeticException.class)
                public void divides() { Parser.fields("" + 1 / Parser.width("")); }
            }
            """;

    static final Map<String, String> FILES = Map.of(
            "src/main/java/broker/Broker.java", BROKER,
            "src/test/java/broker/BrokerTest.java", TEST,
            "src/main/java/broker/Parser.java", PARSER,
            "src/test/java/broker/ParserTest.java", PARSER_TEST);

    @TempDir
    private Path folder;

    @Test
    void failsOneMoreObjectAndSmallGrowthOnAnotherThread() throws Exception {
        ComparisonResult found = Regressions.compare(folder);

        // spin(n) takes 4 n + 4 instructions
        assertThat(found.sentences())
                .contains(
                        "Broker.decode costs more for each call in BrokerTest.publishes: objects 1 -> 2",
                        "Added by Broker.payload(Broker.java:9)",
                        "instructions 407 -> 493. Added by Broker.route(Broker.java:16), which calls Broker.spin.",
                        "7 hot methods: 3 fail, 1 not called, 1 not reached, 2 notice");
        assertThat(found.methodsIn("broker"))
                .filteredOn(ChangedMethod::takesNewLock)
                .singleElement()
                .satisfies(method ->
                        assertThat(method.costs().get(0).after().sharedLocks()).isEqualTo(40));
    }

    @Test
    void namesTheNewCallOfALineThatHasACostlierOne() throws Exception {
        assertThat(Regressions.compare(folder).sentences())
                .contains("Added by Parser.fields(Parser.java:4), which allocates String.");
    }

    @Test
    void callsThatThrowOrWhoseTestExpectsAnExceptionGetTheWideLimits() throws Exception {
        String reason = ". That passes without --strict, because that test ends in an exception.";

        assertThat(Regressions.compare(folder).sentences())
                .contains(
                        "Parser.reject has grown in ParserTest.rejects" + reason,
                        "Parser.width has grown in ParserTest.divides" + reason);
    }

    @Test
    void warnsOfAMisspeltMarkButNotOfAnIdleSilencingComment() throws Exception {
        assertThat(Regressions.compare(folder).sentences())
                .contains("The mark at Parser.java:5 has no effect.")
                .doesNotContain("Parser.java:6");
    }

    @Test
    void countShowsWhatEachCosts() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        new TwoCommits(FILES).commitAndEdit(shop);

        CommandLineRun count = shop.postage("count", "--hot", "Broker#payload").ends(0);

        assertThat(count.err()).contains("The mark at Parser.java:5 has", "The mark at Parser.java:6 has");
        assertThat(count.out())
                .containsPattern("Broker.payload +1 +7 +2 +\\d+ +BrokerTest.publishes")
                .containsPattern("Broker.stamp +40 +407 +0 +0 +BrokerTest.pings");
    }
}
