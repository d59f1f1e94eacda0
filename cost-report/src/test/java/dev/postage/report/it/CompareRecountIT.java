package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code postage compare} settles growth outside the changed code by counting both commits again. */
@Tag("ci")
final class CompareRecountIT {
    private static final String STOCK = """
            package stock;
            public class Stock {
                static int cached;
                static int rounds() { return [[10|%d]]; }
                static int count(int rounds) {
                    int sum = 1;
                    for (int i = 0; i < rounds; i++) sum += i;
                    return sum;
                }
                static int lookUp() {
                    if (cached == 0) cached = count(9_000);
                    return cached;
                }
            }
            """;
    private static final String STOCK_TEST = """
            package stock;
            @org.junit.FixMethodOrder(org.junit.runners.MethodSorters.NAME_ASCENDING)
            public class StockTest {
                [[@org.junit.Test public void asksFirst() { Stock.lookUp(); }|]]
                @org.junit.Test public void counts() { Stock.lookUp(); Stock.count(Stock.rounds()); }
            }
            """;

    /** Only does its work if no earlier run has left its traces. */
    private static final String NEEDS_FRESH_FILES = """
            package stock;
            public class StockTest {
                @org.junit.Test public void counts() {
                    boolean pending = new java.io.File("pending.txt").delete();
                    boolean first = new java.io.File("store/index").mkdirs();
                    int rounds = Stock.rounds();
                    Stock.count(pending && first ? rounds : 0);
                    %s
                }
            }
            """;

    static final Map<String, String> FILES = Map.of(
            "src/main/java/stock/Stock.java", STOCK.formatted(11), "src/test/java/stock/StockTest.java", STOCK_TEST);

    @TempDir
    private Path folder;

    @Test
    void aDeletedTestMovesNoWork() throws Exception {
        ComparisonResult found = Regressions.compare(folder);

        assertThat(found.brokenBy("stock.StockTest.counts")).isEmpty();
        assertThat(found.ruleOf("stock.StockTest.counts")).isEqualTo("second run");
        assertThat(found.details()).containsSubsequence("when it ran again:", "StockTest.counts");
    }

    /** If the branch has changed its tests too, the runs are those of the old tests on the new code. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aChangedValueFailsInASecondRunThatStartsWithoutTheFilesOfTheFirst(boolean editsTheTest) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.write("pending.txt", "one order");
        String test = NEEDS_FRESH_FILES.formatted(editsTheTest ? "[[|org.junit.Assert.assertTrue(rounds > 0);]]" : "");
        new TwoCommits(Map.of(
                        "src/main/java/stock/Stock.java",
                        STOCK.formatted(9_000),
                        "src/test/java/stock/StockTest.java",
                        test))
                .commitAndEdit(shop);

        assertThat(shop.compareIn(".").ends(3).out())
                .contains("Stock.rounds(Stock.java:4) has changed, and 1 test that may depend on it")
                .doesNotContain("FAIL", "Could not be counted again");
    }
}
