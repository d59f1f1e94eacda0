package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.cost.Amount;
import dev.postage.report.document.ReportDocument;
import dev.postage.report.result.TestSuite;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Counts the same main code among real mocks, set-up methods, containers of tests and threads. */
@Tag("ci")
final class ScaffoldingIT {
    private static final String STOCK = """
            package app;
            public class Stock {
                public interface Shelf { int left(); }
                public int left() { return 1; }
                public static int total() { return 1; }
                public static int ask(Stock stock) { return stock.left(); }
                public static int askShelf(Shelf shelf) { return shelf.left(); }
                public static int askAll() { return total(); }
                public static void print() { System.out.println("sold"); }
                public static int size(org.h2.util.IntArray items) { return items.size(); }
                public static void prepare() { for (int i = 0; i < 500; i++) {} }
                public static void start() { for (int i = 0; i < 900; i++) {} }
                public static void startOnce() { for (int i = 0; i < 900; i++) {} }
                public static void inStatic() { for (int i = 0; i < 600; i++) {} }
                public static void inHelperClass() { for (int i = 0; i < 600; i++) {} }
                public static void inTearDown() { for (int i = 0; i < 600; i++) {} }
                public static void inCondition() { for (int i = 0; i < 600; i++) {} }
                public static void route() { for (int i = 0; i < 700; i++) {} }
                public static void inBody() { for (int i = 0; i < 600; i++) {} }
                public static void inInit() { for (int i = 0; i < 600; i++) {} }
                public static void inContainer() { for (int i = 0; i < 600; i++) {} }
                public static void inLeaf() { for (int i = 0; i < 600; i++) {} }
                public static void inFactory() { for (int i = 0; i < 600; i++) {} }
                public static void query(java.sql.Statement sql) throws Exception { sql.execute("select 1"); }
            }
            """;

    private static final String JAVA = """
            package app;
            import static org.mockito.Mockito.*;
            import java.util.concurrent.*;
            import java.util.stream.Stream;
            import org.easymock.EasyMock;
            import org.junit.jupiter.api.*;
            class StockTest {
                static final BlockingQueue<CountDownLatch> QUEUE = new LinkedBlockingQueue<>();
                static { Stock.inStatic(); }
                static class HelperTest { static { Stock.inHelperClass(); } static void use() {} }
                static String shop = "open";
                @AfterAll static void stop() { if (shop != null) { Stock.inTearDown(); shop = null; } }
                static boolean enabled() { Stock.inCondition(); return true; }
                @BeforeAll static void start() {
                    HelperTest.use();
                    Stock.start();
                    Thread broker = new Thread(() -> {
                        try {
                            while (true) { CountDownLatch done = QUEUE.take(); Stock.route(); done.countDown(); }
                        } catch (InterruptedException stopped) {}
                    });
                    broker.setDaemon(true);
                    broker.start();
                }
                @Nested class Prepared {
                    { Stock.prepare(); }
                    @BeforeEach void prepare() { Stock.prepare(); }
                    static boolean started;
                    @BeforeEach void startOnce() { if (!started) { Stock.startOnce(); started = true; } }
                    @RepeatedTest(3) void sends() throws Exception {
                        CountDownLatch done = new CountDownLatch(1);
                        QUEUE.add(done);
                        done.await();
                    }
                }
                @Test void real() { Assertions.assertEquals(String.format("%d", Stock.ask(new Stock())), "1"); }
                @Test void fake() {
                    Stock.askShelf(new Stock.Shelf() { public int left() { return "a b".split(" +").length; } });
                }
                @Test void mockitoClass() { Stock.ask(mock(Stock.class)); }
                @Test void mockitoInterface() { Stock.askShelf(mock(Stock.Shelf.class)); }
                @Test void mockitoSpy() { Stock.ask(spy(new Stock())); }
                static final org.h2.util.IntArray ITEMS = spy(new org.h2.util.IntArray());
                @Test void mockitoSpyOfLibrary() { Stock.size(ITEMS); }
                @Test void mockitoStatic() {
                    try (var mocked = mockStatic(Stock.class, call -> call.toString().contains("total")
                            ? (Object) 7 : call.callRealMethod())) { Stock.askAll(); }
                }
                @Test void mockitoThrows() {
                    try {
                        Stock.ask(mock(Stock.class, call -> { throw new IllegalStateException(); }));
                    } catch (IllegalStateException expected) { String.format("%s", expected); }
                }
                static <T> T easy(Class<T> type) { T it = EasyMock.niceMock(type); EasyMock.replay(it); return it; }
                @Test void easyMockClass() { Stock.ask(easy(Stock.class)); }
                @Test void easyMockInterface() { Stock.askShelf(easy(Stock.Shelf.class)); }
                @TestFactory Stream<DynamicNode> makes() {
                    Stock.inFactory();
                    return Stream.of("a", "b").map(name -> {
                        Stock.inFactory();
                        return DynamicContainer.dynamicContainer(name, Stream.of("asks").map(leaf -> {
                            Stock.inFactory();
                            return DynamicTest.dynamicTest(leaf, () -> Stock.ask(new Stock()));
                        }));
                    });
                }
                @org.junit.jupiter.api.condition.EnabledIf("enabled") @Test void prints() { Stock.print(); }
                @Test void queries() throws Exception {
                    var sql = java.sql.DriverManager.getConnection("jdbc:h2:mem:").createStatement();
                    for (int i = 0; i < 5; i++) sql.execute("call 2");
                    Stock.query(sql);
                    Stock.query(sql);
                }
            }
            """;

    private static final String KOTLIN = """
            package app
            import io.mockk.*
            import org.junit.jupiter.api.Test
            class MockKTest {
                @Test fun mockKClass() { Stock.ask(mockk(relaxed = true)) }
                @Test fun mockKInterface() { Stock.askShelf(mockk(relaxed = true)) }
                @Test fun mockKSpy() { Stock.ask(spyk(Stock())) }
            }
            """;

    private static final String KOTEST = """
            package app
            import io.kotest.core.spec.IsolationMode
            import io.kotest.core.spec.style.*
            import kotlinx.coroutines.*
            class StoryTest : BehaviorSpec({
                Stock.inBody()
                Given("a stock") {
                    Stock.inContainer()
                    When("it moves") {
                        withContext(Dispatchers.Default) { Stock.inContainer() }
                        Then("it waits") { delay(1); Stock.inLeaf() }
                        kotlin.concurrent.thread { Stock.inContainer() }.join()
                        Then("it is there") { Stock.inLeaf() }
                        Stock.inContainer()
                    }
                }
            })
            class StepsTest : DescribeSpec() {
                init {
                    Stock.inInit()
                    describe("a shelf") { Stock.inContainer(); it("is full") {}; it("is tidy") {} }
                }
            }
            class IsolatedTest : FreeSpec({
                isolationMode = IsolationMode.InstancePerLeaf
                "a till" - { Stock.inContainer(); "opens" { Stock.inLeaf() }; "closes" {} }
            })
            """;

    private static final String GROOVY = """
            package app
            class SpockTest extends spock.lang.Specification {
                def spockClass() { given: def stock = Mock(Stock); expect: Stock.ask(stock) == 0 }
                def spockInterface() { given: def shelf = Mock(Stock.Shelf); expect: Stock.askShelf(shelf) == 0 }
                def spy = Spy(Stock)
                def spockSpy() { expect: Stock.ask(spy) == 1 }
            }
            """;

    private static final String COMPILERS = """
            <plugin>
              <groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-maven-plugin</artifactId>
              <version>2.2.21</version>
              <executions><execution><goals><goal>test-compile</goal></goals></execution></executions>
            </plugin>
            <plugin>
              <groupId>org.codehaus.gmavenplus</groupId><artifactId>gmavenplus-plugin</artifactId>
              <version>3.0.2</version>
              <executions><execution><goals><goal>compileTests</goal></goals></execution></executions>
            </plugin>
            """;

    private static TestSuite suite;

    @BeforeAll
    static void count(@TempDir Path folder) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(true, "<runOrder>alphabetical</runOrder>");
        shop.dependOn(
                "org.junit.jupiter:junit-jupiter:5.14.4",
                "org.mockito:mockito-core:5.25.0",
                "org.easymock:easymock:5.7.0",
                "io.mockk:mockk-jvm:1.14.6",
                "org.spockframework:spock-core:2.4-groovy-4.0",
                // or Kotest would bring an older platform than Jupiter needs
                "org.junit.platform:junit-platform-launcher:1.14.4",
                "org.junit.platform:junit-platform-engine:1.14.4",
                "org.junit.platform:junit-platform-commons:1.14.4",
                "org.junit.jupiter:junit-jupiter-api:5.14.4",
                "io.kotest:kotest-runner-junit5-jvm:6.0.7",
                "com.h2database:h2:2.3.232");
        shop.addToPom("</plugins>", COMPILERS);
        shop.addToPom("</properties>", "<kotlin.compiler.daemon>false</kotlin.compiler.daemon>");
        shop.addToPom("</properties>", "<kotlin.compiler.jvmTarget>17</kotlin.compiler.jvmTarget>");
        shop.write("src/main/java/app/Stock.java", STOCK);
        shop.write("src/test/java/app/StockTest.java", JAVA);
        shop.write("src/test/java/app/MockKTest.kt", KOTLIN);
        shop.write("src/test/java/app/Specs.kt", KOTEST);
        shop.write("src/test/groovy/app/SpockTest.groovy", GROOVY);
        shop.commit();
        shop.postage("count", "--json", "../r.json").ends(0);
        suite = ReportDocument.read(Files.readString(folder.resolve("r.json")))
                .result()
                .suites()
                .get(0);
    }

    /**
     * Asking takes 3 instructions, the real answer 2, the constructor 4, the proxy of an interface 9, and the lambdas
     * through which JUnit calls a dynamic test 11.
     */
    @ParameterizedTest
    @CsvSource({
        "real, 9",
        "fake, 3",
        "mockitoClass, 3",
        "mockitoInterface, 3",
        "mockitoSpy, 9",
        "mockitoSpyOfLibrary, 6",
        "mockitoStatic, 2",
        "mockitoThrows, 2",
        "easyMockClass, 3",
        "easyMockInterface, 12",
        "mockKClass, 3",
        "mockKInterface, 12",
        "mockKSpy, 9",
        "spockClass, 3",
        "spockInterface, 12",
        "spockSpy, 5",
        "makes -- b -- asks, 20",
        "prints, 4"
    })
    void countsOnlyWhatProductionRuns(String name, long instructions) {
        TestSuite.Test test = test(name);
        Amount oneTime = test.oneTime().orElseThrow().first().orElseThrow().instructions();
        assertThat(test.first().total().instructions() - oneTime.difference()).isEqualTo(instructions);
    }

    @Test
    void takesNoStatementsOfATestForAnNPlusOne() {
        assertThat(test("queries").firstItems()).singleElement().satisfies(item -> {
            assertThat(item.mean()).isEqualTo(new Amount(2, 1));
            assertThat(item.likelyNPlusOne()).isFalse();
        });
    }

    @Test
    void listsSetUpAndOtherThreadsButNoOneTimeStart() {
        assertThat(suite.lines().orElseThrow().costliest())
                .map(line -> line.cost().method() + " " + line.calls() + " "
                        + line.cost().counts().instructions())
                .contains("prepare 6 " + 6 * 2_506, "route 3 " + 3 * 3_506, "start 1 " + 4_506)
                .noneMatch(line -> line.startsWith("startOnce") || line.startsWith("inHelperClass"));
    }

    @ParameterizedTest
    @CsvSource({
        "inBody, 1",
        "inInit, 1",
        "inContainer, 7",
        "inLeaf, 3",
        "inFactory, 5",
        "inStatic, 1",
        "inTearDown, 1",
        "inCondition, 1"
    })
    void countsEachCallInAndAroundTheTestsOnce(String method, long calls) {
        assertThat(suite.lines().orElseThrow().costliest())
                .map(line -> line.cost().method() + " " + line.calls() + " "
                        + line.cost().counts().instructions())
                .contains(method + " " + calls + " " + calls * 3_006);
    }

    @Test
    void listsNoContainerAsATest() {
        assertThat(suite.tests())
                .map(test -> test.method().name())
                .filteredOn(name -> name.matches("Given.*|.*a shelf.*|a till.*|makes.*|<.*"))
                .hasSize(8)
                .noneMatch(name -> name.endsWith("(container)"));
    }

    private static TestSuite.Test test(String name) {
        return suite.tests().stream()
                .filter(test -> test.method().name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
