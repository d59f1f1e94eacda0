package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code postage compare} settles growth outside the changed code by counting both commits again. */
@Tag("ci")
final class CompareRecountIT {
    private static final String STOCK = """
            public class Stock {
                static int cached;
                static int rounds() { return 10; }
                static int count(int rounds) { int sum = 1; for (int i = 0; i < rounds; i++) sum += i; return sum; }
                static int lookUp() { if (cached == 0) cached = count(9_000); return cached; }
            }
            """;
    private static final String TESTS = """
            @org.junit.FixMethodOrder(org.junit.runners.MethodSorters.NAME_ASCENDING)
            public class StockTest {
                %s
                @org.junit.Test public void counts() { %s }
            }
            """;

    private ShopProject shop;

    @BeforeEach
    void writeProject(@TempDir Path folder) throws IOException {
        shop = new ShopProject(folder);
        shop.build(/* maven= */ true, "");
        shop.write("src/main/java/Stock.java", STOCK);
    }

    @Test
    void aDeletedTestMovesNoWorkButAChangedValueFails() throws Exception {
        String body = "Stock.lookUp(); Stock.count(Stock.rounds());";
        writeTests("@org.junit.Test public void asksFirst() { Stock.lookUp(); }", body);
        shop.commit();
        writeTests("", body);

        compareWith(11).ends(0);
        assertThat(shop.detailsIn(".")).containsSubsequence("when it ran again:", "StockTest.counts");
        assertThat(compareWith(9_000).ends(3).out())
                .contains("Stock.rounds(Stock.java:3) has changed, and 1 test that may depend on it")
                .doesNotContain("FAIL");
    }

    @Test
    void aSecondRunStartsWithoutTheFilesOfTheFirst() throws Exception {
        shop.write("pending.txt", "one order");
        writeTests("", """
            boolean pending = new java.io.File("pending.txt").delete();
            boolean first = new java.io.File("store/index").mkdirs();
            int rounds = Stock.rounds();
            Stock.count(pending && first ? rounds : 0);
            """);
        shop.commit();

        assertThat(compareWith(9_000).ends(3).out()).doesNotContain("Could not be counted again");
    }

    private void writeTests(String members, String body) throws IOException {
        shop.write("src/test/java/StockTest.java", TESTS.formatted(members, body));
    }

    private CommandLineRun compareWith(int rounds) throws IOException {
        shop.write("src/main/java/Stock.java", STOCK.replace("return 10", "return " + rounds));
        return shop.compareIn(".");
    }
}
