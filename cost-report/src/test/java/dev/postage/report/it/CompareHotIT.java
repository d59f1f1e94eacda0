package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.document.ChangedMethod;
import dev.postage.report.document.ReportDocument;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares commits of projects with hot methods. Each edit is written as {@code [[old|new]]}. */
@Tag("ci")
final class CompareHotIT {
    private static final String BROKER = """
            package app;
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
            package app;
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

    private static final String MODULE = """
            <project><modelVersion>4.0.0</modelVersion>
              <parent><groupId>com.acme</groupId><artifactId>shop</artifactId><version>1</version></parent>
              <artifactId>%s</artifactId><dependencies>%s</dependencies>
            </project>
            """;

    @TempDir
    private Path folder;

    @Test
    void failsOneMoreObjectAndSmallGrowthOnAnotherThread() throws Exception {
        ShopProject shop = broker();

        String screen = shop.compare("off", "", "--hot", "Broker#route", "--json", "../r.json")
                .ends(3)
                .out();
        ReportDocument report = ReportDocument.read(Files.readString(folder.resolve("r.json")));

        // spin(n) takes 4 n + 4 instructions
        assertThat(screen.replaceAll("\\s+", " "))
                .contains(
                        "Broker.decode costs more for each call in BrokerTest.publishes: objects 1 -> 2",
                        "Added by Broker.payload(Broker.java:9)",
                        "instructions 407 -> 493. Added by Broker.route(Broker.java:16), which calls Broker.spin.",
                        "4 hot methods: 2 fail, 1 not called, 1 not reached");
        assertThat(ChangedMethod.in(report))
                .filteredOn(ChangedMethod::takesNewLock)
                .singleElement()
                .satisfies(method ->
                        assertThat(method.costs().get(0).after().sharedLocks()).isEqualTo(40));
    }

    @Test
    void namesTheNewCallOfALineThatHasACostlierOne() throws Exception {
        String parser = """
                package app;
                public class Parser {
                    // postage:hot
                    public static int fields(String line) { return [[line|new String(line)]].split(",").length; }
                }
                """;
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.write("src/main/java/app/Parser.java", side(parser, "$1"));
        shop.write(
                "src/test/java/app/ParserTest.java",
                "package app; public class ParserTest { @org.junit.Test public void splits() {"
                        + " for (int i = 0; i < 10; i++) Parser.fields(\"a,b\"); } }");
        shop.commit();
        shop.write("src/main/java/app/Parser.java", side(parser, "$2"));

        assertThat(shop.compare("off", "").ends(3).out())
                .contains("Added by Parser.fields(Parser.java:4), which allocates String.");
    }

    @Test
    void countShowsWhatEachCosts() throws Exception {
        assertThat(broker().postage("count", "--hot", "Broker#payload").ends(0).out())
                .containsPattern("Broker.payload +1 +7 +2 +\\d+ +BrokerTest.publishes")
                .containsPattern("Broker.stamp +40 +407 +0 +0 +BrokerTest.pings");
    }

    @Test
    void rejectsANameThatMatchesNoMethod() throws Exception {
        assertThat(broker().compare("off", "", "--hot", "Broker#rout").ends(2).err())
                .contains("Did you mean 'Broker#route'?");
    }

    private ShopProject broker() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.write("src/main/java/app/Broker.java", side(BROKER, "$1"));
        shop.write("src/test/java/app/BrokerTest.java", TEST);
        shop.commit();
        shop.write("src/main/java/app/Broker.java", side(BROKER, "$2"));
        return shop;
    }

    private static String side(String source, String side) {
        return source.replaceAll("\\[\\[(.*?)\\|(.*?)]]", side);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leavesOutAModuleThatOnlyTheTestsDependOn(boolean maven) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(maven, "");
        if (maven) {
            shop.addToPom(
                    "</project>",
                    "<packaging>pom</packaging><modules><module>peer</module><module>app</module></modules>");
            shop.write("peer/pom.xml", MODULE.formatted("peer", ""));
            shop.write("app/pom.xml", MODULE.formatted("app", """
                    <dependency><groupId>com.acme</groupId><artifactId>peer</artifactId><version>1</version>
                      <scope>test</scope></dependency>
                    """));
        } else {
            shop.write("settings.gradle", "include 'peer', 'app'");
            shop.sh("mkdir peer app && cp build.gradle peer && mv build.gradle app"
                    + " && echo \"dependencies { testImplementation project(':peer') }\" >>app/build.gradle");
        }
        shop.till("peer", ShopProject.MANY);
        shop.till("app", 1_000);
        shop.test("app", "test", "TillTest", "Till.add(); peer.Till.add();");
        shop.commit();
        shop.till("app", 2_000);

        assertThat(shop.compare("off", "").ends(3).out()).containsPattern("objects +1,000.0 +2,000.0");
    }
}
