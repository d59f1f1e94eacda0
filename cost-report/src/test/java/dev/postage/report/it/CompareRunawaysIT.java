package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The base's tests on new code that never returns. Postage stops their JVM at a time limit. */
@Tag("ci")
@Tag("alone")
final class CompareRunawaysIT {
    private static final String TILL = """
            public class Till {
                static void add() { [[|add();]] }
                static void close() throws Exception { [[|Thread.currentThread().join();]] }
                static int open() { return [[1|2]]; }
            }
            """;
    private static final String TESTS = """
            public class TillTest {
                @org.junit.Test public void adds() { [[Till.add();|]] }
                @org.junit.Test public void closes() throws Exception { [[Till.close();|]] }
                @org.junit.Test public void opens() { Till.open(); [[|Till.open();]] }
                @org.junit.Test public void exists() { new Till(); }
            }
            """;

    @ParameterizedTest(name = "with Maven: {0}")
    @ValueSource(booleans = {true, false})
    void namesTheOldTestsThatOverflowOrNeverEnd(boolean maven, @TempDir Path folder) throws Exception {
        ShopProject shop = new ShopProject(folder);
        shop.build(maven, "");
        new TwoCommits(Map.of("src/main/java/Till.java", TILL, "src/test/java/TillTest.java", TESTS))
                .commitAndEdit(shop);

        assertThat(shop.compareIn(".").ends(4).out().replaceAll("\\s+", " "))
                .startsWith("No verdict: an old test now")
                .contains(
                        "TillTest.closes never ends on the new code",
                        "TillTest.adds overflows the stack on the new code: Till.add keeps calling itself",
                        "3 changed methods: 1 checked");
    }
}
