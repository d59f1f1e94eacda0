package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit message that accepts the growth of one method accepts nothing else that the same tests run. */
@Tag("ci")
final class CompareAcceptedIT {
    private static final String CODE = """
            package memo;
            class Till {
                static Object kept;
                static void add() { for (int i = 0; i < [[10|1_000]]; i++) kept = new int[4]; }
            }
            class Memo {
                static int kept;
                static int get() { [[if (kept == 0)|]] kept = sum(); return kept; }
                static int sum() { int sum = 0; for (int i = 0; i < 500; i++) sum += i; return sum; }
            }
            class Index {
                static final java.util.Collection<Integer> ALL = new java.util.[[HashSet|ArrayList]]<>();
                static { for (int i = 0; i < 100; i++) ALL.add(i); }
                static boolean has() { return ALL.contains(99); }
            }
            class Label { static int width() { return "[[red|blue]]".length(); } }
            """;
    private static final String TEST = """
            package memo;
            public class MemoTest {
                @org.junit.Test public void adds() {
                    for (int i = 0; i < 99; i++) { Till.add(); Memo.get(); Index.has(); Label.width(); }
                }
            }
            """;

    static final String COMMIT_MESSAGE = "Postage-Accept: memo.Till#add +99000%";
    static final Map<String, String> FILES =
            Map.of("src/main/java/memo/Memo.java", CODE, "src/test/java/memo/MemoTest.java", TEST);

    @Test
    void acceptsNoSecondRegressionThatOnlyMakesOtherCodeDoMore(@TempDir Path folder) throws Exception {
        ComparisonResult found = Regressions.compare(folder);

        assertThat(found.brokenBy("memo.MemoTest.adds")).isNotEmpty();
        assertThat(found.details())
                .contains("Postage-Accept: memo.Memo#get, memo.Index#<clinit> +")
                .containsPattern(
                        "\nmemo\\.(Memo|Index)\\S+ has changed, and 1 test.*\n  Also adding work: .*(Memo|Index)")
                .doesNotContain("memo.Label#");
    }
}
