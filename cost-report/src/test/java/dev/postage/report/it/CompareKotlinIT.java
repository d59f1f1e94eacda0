package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.postage.report.result.Checked;
import dev.postage.report.result.TestSuite;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * One comparison of Kotlin code whose inline functions have changed, and whose loops have begun to query PostgreSQL.
 * The second commit uncomments {@code //+}.
 */
@Tag("ci")
final class CompareKotlinIT {
    private static final String MAIN = """
            package app
            class Till {
                var sales = 0
                inline fun <T> sale(code: String, work: () -> T): T {
                    //+ Regex("[A-Z]+-[0-9]+").matches(code)
                    return work()
                }
                inline fun refund(amount: Int): Int {
                    //+ if (amount < 0) return 0
                    for (i in 1..20) sales += i
                    return amount
                }
                fun audit() = (1..200).sumOf { checked(it) }
            }
            inline fun String.weight(of: (Char) -> Int): Int {
                var sum = of(this[0])
                //+ for (i in 1..500) sum += i % 1
                return sum
            }
            inline fun <reified T> List<Any>.countOf(): Int {
                //+ for (i in 1..50) toString()
                return count { it is T }
            }
            inline fun later(crossinline work: () -> Int): Runnable = object : Runnable {
                override fun run() {
                    //+ Regex("[A-Z]+-[0-9]+").matches("later")
                    work()
                }
            }
            inline fun outer(n: Int) = inner(n) + 1
            inline fun inner(n: Int): Int {
                //+ Regex("[A-Z]+-[0-9]+").matches("inner")
                return n
            }
            inline fun checked(n: Int): Int {
                //+ Regex("[A-Z]+-[0-9]+").matches("checked")
                return n
            }
            inline fun stock(n: Int): Int {
                //+ Regex("[A-Z]+-[0-9]+").matches("stock")
                return n
            }
            inline fun price(n: Int): Int {
                //+ for (i in 1..5) if (n < -i) return 0
                return n
            }
            inline fun tax(n: Int): Int {
                //+ Regex("[A-Z]+-[0-9]+").matches("tax")
                return n
            }
            """;

    private static final String TESTS = """
            package app
            import org.junit.*
            import org.junit.Assert.assertEquals
            class TillTest {
                private val till = Till()
                //+ @Test fun startsEmpty() = assertEquals(0, till.sales)
                @Test fun sells() = repeat(200) { i -> assertEquals(i, till.sale("JAM-1") { i }) }
                @Test fun refunds() = repeat(200) { assertEquals(it, till.refund(it)) }
                @Test fun audits() = assertEquals(20100, till.audit())
                @Test fun weighs() = repeat(200) { assertEquals(3, "jam".weight { 3 }) }
                @Test fun counts() = repeat(200) { assertEquals(1, listOf(1, "a").countOf<String>()) }
                @Test fun defers() = repeat(200) { later { it }.run() }
                private fun nested(n: Int) = outer(n)
                @Test fun nests() = repeat(200) { assertEquals(it + 1, nested(it)) }
                @Test fun taxes() = repeat(200) { assertEquals(it, tax(it)) }
                @Test fun prices() {
                    val few = 200
                    val many = 300
                    repeat(
                        //+ if (few > 0) many else
                        few) { price(it) }
                }
            }
            class StockTest {
                private var items = 0
                @Before fun fills() = repeat(200) { items += stock(it) }.also { Till().sales }
                @Test fun hasItems() = assertEquals(19900, items)
            }
            """;

    private static final String STORE = """
            package store
            import java.sql.Connection
            class Store(val db: Connection) {
                fun weight(id: Int) = db.createStatement().executeQuery("select $id").let { it.next(); it.getInt(1) }
                fun inlined(ids: List<Int>) = ids.map { [[it|weight(it)]] }
                fun lazily(ids: List<Int>) = ids.asSequence().filter { [[it|weight(it + 1)]] > 0 }.toList()
                fun chunks(ids: List<Int>) = ids.chunked(9).sumOf { [[it.size|weight(it.size)]] }
                fun constants() = listOf(1, 2).forEach { [[it.inc()|weight(it)]] }
            }
            """;
    private static final String STORE_TEST = """
            package store;
            public class NewTest {
                @org.junit.Test public void works() throws Exception {
                    try (var db = java.sql.DriverManager.getConnection("%s")) {
                        var ids = java.util.List.of(1);
                        Store store = new Store(db);
                        store.inlined(ids); store.lazily(ids); store.chunks(ids); store.constants();
                    }
                }
            }
            """;

    private static ComparisonResult found;
    private static TestSuite suite;

    @BeforeAll
    static void compare(@TempDir Path folder, @TempDir Path data) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(true, "");
        shop.dependOn("org.postgresql:postgresql:42.7.13", "org.jetbrains.kotlin:kotlin-stdlib:2.2.21");
        shop.addToPom("</properties>", "<kotlin.compiler.daemon>false</kotlin.compiler.daemon>");
        shop.addToPom("</plugins>", """
                <plugin>
                  <groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-maven-plugin</artifactId>
                  <version>2.2.21</version>
                  <executions><execution><goals><goal>compile</goal><goal>test-compile</goal></goals></execution>
                  </executions>
                </plugin>
                """);
        write(shop, "//+");
        new TwoCommits(Map.of("src/main/java/store/Store.kt", STORE)).commitAndEdit(shop);
        write(shop, "");
        shop.commitOnBranch("Postage-Accept: app.TillKt#tax +100000%\nPostage-Accept: store.Store#inlined +0% linear");

        try (Postgres server = Postgres.start(data)) {
            shop.write("src/test/java/store/NewTest.java", STORE_TEST.formatted(server.url()));
            found = ComparisonResult.of(shop, "", 3);
        }
        suite = found.report().suites().getFirst();
    }

    private static void write(ShopProject shop, String comment) throws IOException {
        shop.write("src/main/java/app/Till.kt", MAIN.replace("//+", comment));
        shop.write("src/test/java/app/TillTest.kt", TESTS.replace("//+", comment));
    }

    @Test
    void blamesTheChangedLineOfEachFunctionThatIsNotAccepted() {
        assertThat(suite.causes())
                .as(found.details())
                .map(cause -> cause.tests().get(0).name() + " "
                        + cause.code().method().orElseThrow() + ":"
                        + cause.code().line().orElseThrow())
                .containsExactlyInAnyOrder(
                        "app.TillTest.sells sale:5",
                        "app.TillTest.weighs weight:17",
                        "app.TillTest.counts countOf:21",
                        "app.TillTest.defers run:26",
                        "app.TillTest.nests inner:32",
                        "app.TillTest.audits checked:36",
                        "app.StockTest.fills stock:40");
    }

    @Test
    void onlyTheFunctionOfTheEditedTestIsNotChecked() {
        assertThat(suite.checked().compared().notChecked())
                .as(found.details())
                .map(Checked.Row::name)
                .containsExactlyInAnyOrder("app.TillTest.startsEmpty", "app.TillTest.prices", "store.NewTest.works");
        assertThat(suite.checked().compared().changedMethods())
                .filteredOn(
                        method -> !method.checked() && method.code().className().startsWith("app."))
                .map(method -> method.code().method().orElseThrow())
                .containsExactly("price");
    }

    @Test
    void failsALoopOverTheDatabaseUnlessItIsAccepted() {
        assertThat(CompareQueriesIT.findings(found.report()))
                .containsExactlyInAnyOrder("read-for-each-item at 5", "read-for-each-item at 6 fails");
        assertThat(found.run().out()).contains("Postage-Accept: store.Store#lazily a read for each item");
    }
}
