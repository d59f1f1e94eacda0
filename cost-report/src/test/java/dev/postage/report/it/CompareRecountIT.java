package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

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

    static final String BLAMES_THE_VALUE = "Stock.rounds(Stock.java:4) has changed, and 1 test that may depend on it";

    @TempDir
    private Path folder;

    @Test
    void aDeletedTestMovesNoWork() throws Exception {
        ComparisonResult found = Regressions.compare(folder);

        assertThat(found.brokenBy("stock.StockTest.counts")).isEmpty();
        assertThat(found.ruleOf("stock.StockTest.counts")).isEqualTo("second run");
        assertThat(found.details()).containsSubsequence("when it ran again:", "StockTest.counts");
    }

    /** {@link CompareEditedIT} has the same with an edited test. */
    @Test
    void aChangedValueFailsInASecondRunThatStartsWithoutTheFilesOfTheFirst() throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        new TwoCommits(changedValue(".", "")).commitAndEdit(shop);

        assertThat(shop.compareIn(".").ends(3).out())
                .contains(BLAMES_THE_VALUE)
                .doesNotContain("FAIL", "Could not be counted again");
    }

    /** The files of a module whose test needs fresh files and ends with these statements, for {@link TwoCommits}. */
    static Map<String, String> changedValue(String module, String ending) {
        return Map.of(
                module + "/pending.txt", "one order",
                module + "/src/main/java/stock/Stock.java", STOCK.formatted(9_000),
                module + "/src/test/java/stock/StockTest.java", NEEDS_FRESH_FILES.formatted(ending));
    }
}
