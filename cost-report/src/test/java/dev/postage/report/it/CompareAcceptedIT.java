package dev.postage.report.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit message that accepts the growth of one method accepts nothing else that the same tests run. */
@Tag("ci")
final class CompareAcceptedIT {
    private static final String CODE = """
            package tool;
            class Memo {
                static int kept;
                static int get() { if (kept == 0) kept = sum(); return kept; }
                static int sum() { int sum = 0; for (int i = 0; i < 500; i++) sum += i; return sum; }
            }
            class Stock {
                static final java.util.Collection<Integer> ALL = new java.util.HashSet<>();
                static { for (int i = 0; i < 100; i++) ALL.add(i); }
                static boolean has() { return ALL.contains(99); }
            }
            class Label { static int width() { return "red".length(); } }
            """;
    private static final String LIBRARY = """
            <dependency>
              <groupId>sku</groupId><artifactId>sku</artifactId><version>%d</version>
              <scope>system</scope><systemPath>%s/sku-%1$d.jar</systemPath>
            </dependency>
            """;

    private ShopProject shop;

    @BeforeEach
    void writeProject(@TempDir Path folder) throws IOException {
        shop = MavenShop.in(folder);
    }

    @Test
    void acceptsNoSecondRegressionThatOnlyMakesOtherCodeDoMore() throws Exception {
        shop.write("tool/src/main/java/tool/Memo.java", CODE);
        shop.test("tool", "test", "TillTest", repeated("Till.add(); Memo.get(); Stock.has(); Label.width();"));
        shop.commit();
        shop.commitOnBranch("Postage-Accept: tool.Till#add +99000%");
        shop.till("tool", 1_000);
        shop.write(
                "tool/src/main/java/tool/Memo.java",
                CODE.replace("if (kept == 0)", "")
                        .replace("HashSet", "ArrayList")
                        .replace("red", "blue"));

        assertThat(shop.compareIn("tool").ends(3).out())
                .contains("Postage-Accept: tool.Memo#get, tool.Stock#<clinit> +")
                .containsPattern(
                        "\ntool\\.(Memo|Stock)\\S+ has changed, and 1 test.*\n  Also adding work: .*(Memo|Stock)")
                .doesNotContain("tool.Label#");
    }

    @Test
    void acceptsNoLibraryUpgradeAlongWithAMethod() throws Exception {
        useLibrary(1, "text.isEmpty()");
        shop.test("tool", "test", "TillTest", repeated("Till.add(); sku.Sku.valid(\"ab\");"));
        shop.commit();
        shop.commitOnBranch("Postage-Accept: tool.Till#add +99000%");
        shop.till("tool", 100);
        useLibrary(2, "text.matches(\"a+b\")");

        assertThat(shop.compareIn("tool").ends(3).out()).contains("Postage-Accept: sku-2.jar");
    }

    private static String repeated(String statements) {
        return "for (int i = 0; i < 99; i++) { " + statements + " }";
    }

    private void useLibrary(int version, String check) throws Exception {
        shop.write(
                "../Sku.java",
                "package sku; public class Sku { public static boolean valid(String text) { return " + check + "; } }");
        shop.sh("cd .. && javac --release 11 -d . Sku.java && jar cf sku-" + version + ".jar sku");
        shop.write("tool/pom.xml", MavenShop.MODULE.formatted("tool", LIBRARY.formatted(version, shop.folder()), ""));
    }
}
